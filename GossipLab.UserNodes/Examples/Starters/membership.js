const node = createNode();
const heardAt = {}; // For each member, the time of its last message.

// node.peers is ['n0'], and empty at n0 itself.
node.on('init', () => {
  for (const peer of node.peers) heardAt[peer] = Date.now();
});

setInterval(() => {
  for (const name of Object.keys(heardAt)) {
    node.send(name, { type: 'alive' });
  }
}, 500);

node.on('alive', (request) => {
  heardAt[request.src] = Date.now();
});

node.on('leave', (request) => {
  node.reply(request, { type: 'leave_ok' });
});

node.on('status', (request) => {
  const members = {};
  for (const [name, at] of Object.entries(heardAt)) {
    members[name] = Date.now() - at > 4000 ? 'dead' : 'alive';
  }
  node.reply(request, { type: 'status_ok', members });
});
