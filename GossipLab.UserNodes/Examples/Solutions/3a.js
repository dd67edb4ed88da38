const node = createNode();
const values = new Set();

node.on('broadcast', (request) => {
  values.add(request.body.message);
  node.reply(request, { type: 'broadcast_ok' });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', messages: [...values] });
});

node.on('topology', (request) => {
  node.reply(request, { type: 'topology_ok' });
});
