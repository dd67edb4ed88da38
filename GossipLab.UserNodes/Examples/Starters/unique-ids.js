const node = createNode();
let count = 0;

node.on('generate', (request) => {
  count++;
  node.reply(request, { type: 'generate_ok', id: count });
});
