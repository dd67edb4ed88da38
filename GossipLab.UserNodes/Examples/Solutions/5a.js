const node = createNode();
const logs = {}; // For each key a list of [offset, message].
const committed = {};

node.on('send', (request) => {
  const { key, msg } = request.body;
  logs[key] ??= [];
  const offset = logs[key].length;
  logs[key].push([offset, msg]);
  node.reply(request, { type: 'send_ok', offset });
});

node.on('poll', (request) => {
  const msgs = {};
  for (const [key, from] of Object.entries(request.body.offsets)) {
    msgs[key] = (logs[key] ?? []).slice(from);
  }
  node.reply(request, { type: 'poll_ok', msgs });
});

node.on('commit_offsets', (request) => {
  Object.assign(committed, request.body.offsets);
  node.reply(request, { type: 'commit_offsets_ok' });
});

node.on('list_committed_offsets', (request) => {
  const offsets = {};
  for (const key of request.body.keys) {
    if (key in committed) offsets[key] = committed[key];
  }
  node.reply(request, { type: 'list_committed_offsets_ok', offsets });
});
