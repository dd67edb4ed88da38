const node = createNode();
const values = new Set();
const unsent = new Map(); // For each neighbor, a list of numbers.

// A star: all numbers pass through n0, in batches.
node.on('init', () => {
  const neighbors = node.id === 'n0' ? node.peers : ['n0'];
  for (const neighbor of neighbors) unsent.set(neighbor, []);
});

function learn(message, sender) {
  if (values.has(message)) return;
  values.add(message);
  for (const [neighbor, list] of unsent) {
    if (neighbor !== sender) list.push(message);
  }
}

setInterval(() => {
  for (const [neighbor, list] of unsent) {
    if (list.length === 0) continue;
    const messages = list.splice(0);
    node.call(neighbor, { type: 'gossip', messages })
      .catch(() => list.push(...messages));
  }
}, 300);

node.on('broadcast', (request) => {
  learn(request.body.message, request.src);
  node.reply(request, { type: 'broadcast_ok' });
});

node.on('gossip', (request) => {
  for (const one of request.body.messages) learn(one, request.src);
  node.reply(request, { type: 'gossip_ok' });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', messages: [...values] });
});

node.on('topology', (request) => {
  node.reply(request, { type: 'topology_ok' });
});
