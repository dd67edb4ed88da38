const node = createNode();

node.on('echo', (request) => {
  node.reply(request, { type: 'echo_ok', echo: request.body.echo });
});
