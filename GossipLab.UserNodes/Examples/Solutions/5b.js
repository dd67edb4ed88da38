const node = createNode();
const known = {}; // The last state of each log that this node saw.

async function read(key) {
  try {
    return (await node.call('lin-kv', { type: 'read', key })).value;
  } catch (error) {
    if (error.code === 20) return undefined; // It does not exist yet.
    throw error;
  }
}

async function readLog(key) {
  known[key] = await read(`log-${key}`) ?? [];
  return known[key];
}

// Returns the offset of the message.
async function append(key, msg) {
  let from = known[key] ?? [];
  for (;;) {
    const to = [...from, msg];
    const change = { type: 'cas', from, to, create_if_not_exists: true };
    try {
      await node.call('lin-kv', { key: `log-${key}`, ...change });
      known[key] = to;
      return from.length;
    } catch (error) {
      if (error.code !== 22) throw error;
      from = await readLog(key); // Another send was faster.
    }
  }
}

node.on('send', async (request) => {
  const offset = await append(request.body.key, request.body.msg);
  node.reply(request, { type: 'send_ok', offset });
});

node.on('poll', async (request) => {
  const msgs = {};
  for (const [key, from] of Object.entries(request.body.offsets)) {
    const log = await readLog(key);
    msgs[key] = log.slice(from).map((msg, place) => [from + place, msg]);
  }
  node.reply(request, { type: 'poll_ok', msgs });
});

node.on('commit_offsets', async (request) => {
  for (const [key, value] of Object.entries(request.body.offsets)) {
    await node.call('lin-kv', { type: 'write', key: `done-${key}`, value });
  }
  node.reply(request, { type: 'commit_offsets_ok' });
});

node.on('list_committed_offsets', async (request) => {
  const offsets = {};
  for (const key of request.body.keys) {
    offsets[key] = await read(`done-${key}`); // JSON drops undefined.
  }
  node.reply(request, { type: 'list_committed_offsets_ok', offsets });
});
