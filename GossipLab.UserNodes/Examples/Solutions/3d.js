const node = createNode();
const values = new Set();

// One hop: the first node tells all others itself. It repeats
// each message until it is confirmed.
async function tell(peer, message) {
  try {
    await node.call(peer, { type: 'gossip', message });
  } catch {
    tell(peer, message);
  }
}

node.on('broadcast', (request) => {
  values.add(request.body.message);
  for (const peer of node.peers) tell(peer, request.body.message);
  node.reply(request, { type: 'broadcast_ok' });
});

node.on('gossip', (request) => {
  values.add(request.body.message);
  node.reply(request, { type: 'gossip_ok' });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', messages: [...values] });
});

node.on('topology', (request) => {
  node.reply(request, { type: 'topology_ok' });
});
