const node = createNode();
const elements = new Set();

node.on('add', (request) => {
  elements.add(request.body.element);
  node.reply(request, { type: 'add_ok' });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', value: [...elements] });
});
