const node = createNode();
let held = { value: null };

node.on('write', (request) => {
  held = { value: request.body.value };
  node.reply(request, { type: 'write_ok' });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', value: held.value });
});

// Five times a second, tell one other node.
setInterval(() => {
  const place = Math.floor(Math.random() * node.peers.length);
  node.send(node.peers[place], { type: 'gossip', held });
}, 200);

node.on('gossip', (request) => {
  // Which of the two values is newer?
  if (held.value === null) held = request.body.held;
});
