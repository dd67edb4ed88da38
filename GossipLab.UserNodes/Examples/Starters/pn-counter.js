const node = createNode();
const sums = {}; // For each node the sum of its deltas.

node.on('add', (request) => {
  sums[node.id] = (sums[node.id] ?? 0) + request.body.delta;
  node.reply(request, { type: 'add_ok' });
});

node.on('read', (request) => {
  let value = 0;
  for (const sum of Object.values(sums)) value += sum;
  node.reply(request, { type: 'read_ok', value });
});

function gossip() {
  for (const peer of node.peers) node.send(peer, { type: 'gossip', sums });
}

setInterval(gossip, 1000);

node.on('gossip', (request) => {
  for (const [name, sum] of Object.entries(request.body.sums)) {
    sums[name] = Math.max(sums[name] ?? 0, sum);
  }
});
