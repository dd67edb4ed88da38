const node = createNode();
const elements = new Set();

function gossip() {
  const body = { type: 'gossip', elements: [...elements] };
  for (const peer of node.peers) node.send(peer, body);
}

setInterval(gossip, 1000);

node.on('gossip', (request) => {
  for (const element of request.body.elements) elements.add(element);
});

node.on('add', (request) => {
  elements.add(request.body.element);
  node.reply(request, { type: 'add_ok' });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', value: [...elements] });
});
