const node = createNode();
const values = new Set();

function tellAll(messages) {
  for (const peer of node.peers) {
    node.send(peer, { type: 'gossip', messages });
  }
}

// Anti-entropy: whatever a node has lost, it hears again.
setInterval(() => tellAll([...values]), 1000);

node.on('broadcast', (request) => {
  values.add(request.body.message);
  tellAll([request.body.message]); // This node may crash soon.
  node.reply(request, { type: 'broadcast_ok' });
});

node.on('gossip', (request) => {
  for (const one of request.body.messages) values.add(one);
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', messages: [...values] });
});

node.on('topology', (request) => {
  node.reply(request, { type: 'topology_ok' });
});
