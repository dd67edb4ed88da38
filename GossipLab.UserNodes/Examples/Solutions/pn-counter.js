const node = createNode();

// Each node has two sums that only rise, such as 'n0+' and 'n0-'.
const sums = {};

node.on('add', (request) => {
  const { delta } = request.body;
  const name = node.id + (delta < 0 ? '-' : '+');
  sums[name] = (sums[name] ?? 0) + Math.abs(delta);
  node.reply(request, { type: 'add_ok' });
});

node.on('read', (request) => {
  let value = 0;
  for (const [name, sum] of Object.entries(sums)) {
    value += name.endsWith('-') ? -sum : sum;
  }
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
