const node = createNode();
const logs = {}; // For each own key a list of [offset, message].
const committed = {};

function ownerOf(key) {
  const names = [node.id, ...node.peers].sort();
  let sum = 0;
  for (const letter of key) sum += letter.charCodeAt(0);
  return names[sum % names.length];
}

// What the owner of a key does.
const actions = {
  append(key, msg) {
    logs[key] ??= [];
    logs[key].push([logs[key].length, msg]);
    return logs[key].length - 1;
  },
  read: (key, from) => (logs[key] ?? []).slice(from),
  commit: (key, offset) => { committed[key] = offset; },
  list: (key) => committed[key],
};

function run(action, values) {
  const results = {};
  for (const key in values) results[key] = actions[action](key, values[key]);
  return results;
}

node.on('run', (request) => {
  const results = run(request.body.action, request.body.values);
  node.reply(request, { type: 'run_ok', results });
});

// Runs an action for some keys, with one request to each other owner.
async function atOwners(action, all) {
  const shares = {};
  for (const key in all) (shares[ownerOf(key)] ??= {})[key] = all[key];
  const results = {};
  for (const [owner, values] of Object.entries(shares)) {
    if (owner === node.id) {
      Object.assign(results, run(action, values));
    } else {
      const reply = await node.call(owner, { type: 'run', action, values });
      Object.assign(results, reply.results);
    }
  }
  return results;
}

node.on('send', async (request) => {
  const { key, msg } = request.body;
  const offsets = await atOwners('append', { [key]: msg });
  node.reply(request, { type: 'send_ok', offset: offsets[key] });
});

node.on('poll', async (request) => {
  const msgs = await atOwners('read', request.body.offsets);
  node.reply(request, { type: 'poll_ok', msgs });
});

node.on('commit_offsets', async (request) => {
  await atOwners('commit', request.body.offsets);
  node.reply(request, { type: 'commit_offsets_ok' });
});

node.on('list_committed_offsets', async (request) => {
  const keys = Object.fromEntries(request.body.keys.map((key) => [key, 0]));
  const offsets = await atOwners('list', keys);
  node.reply(request, { type: 'list_committed_offsets_ok', offsets });
});
