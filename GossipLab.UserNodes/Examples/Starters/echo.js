const node = createNode();

node.on('echo', (request) => {
  console.error('asked', request.body);
  node.reply(request, { type: 'echo_ok', echo: 'change me' });
});
