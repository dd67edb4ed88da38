const node = createNode();
const values = new Set();
let neighbors = [];
let open = 0; // Messages that wait for a confirmation.

// Passes a new number on, but not back to its sender.
function learn(message, sender) {
  if (values.has(message)) return;
  values.add(message);
  for (const neighbor of neighbors) {
    if (neighbor !== sender) tell(neighbor, message);
  }
}

// Repeats the message until the neighbor confirms it.
async function tell(neighbor, message) {
  node.show(`${++open} unconfirmed`);
  try {
    await node.call(neighbor, { type: 'gossip', message });
  } catch {
    tell(neighbor, message);
  }
  node.show(--open > 0 ? `${open} unconfirmed` : '');
}

node.on('broadcast', (request) => {
  learn(request.body.message, request.src);
  node.reply(request, { type: 'broadcast_ok' });
});

node.on('gossip', (request) => {
  learn(request.body.message, request.src);
  node.reply(request, { type: 'gossip_ok' });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', messages: [...values] });
});

node.on('topology', (request) => {
  neighbors = request.body.topology[node.id];
  node.reply(request, { type: 'topology_ok' });
});
