const node = createNode();
const values = new Set();

node.on('broadcast', (request) => {
  // Keep the number here.
  node.reply(request, { type: 'broadcast_ok' });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', messages: [] });
});

node.on('topology', (request) => {
  node.reply(request, { type: 'topology_ok' });
});
