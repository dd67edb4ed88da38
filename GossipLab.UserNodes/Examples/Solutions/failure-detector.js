const node = createNode();
const counts = {}; // For each node, the highest count known here.
const roseAt = {}; // When that count last rose.
let round = 0;

node.on('init', () => {
  for (const peer of node.peers) roseAt[peer] = Date.now();
});

// Word of a node has many ways, so single losses do not matter.
setInterval(() => {
  counts[node.id] = ++round;
  const peer = node.peers[round % node.peers.length];
  node.send(peer, { type: 'alive', counts });
}, 200);

node.on('alive', (request) => {
  for (const [name, count] of Object.entries(request.body.counts)) {
    if (count > (counts[name] ?? 0)) {
      counts[name] = count;
      roseAt[name] = Date.now();
    }
  }
});

node.on('status', (request) => {
  const isSilent = (peer) => Date.now() - roseAt[peer] > 3000;
  const dead = node.peers.filter(isSilent);
  node.reply(request, { type: 'status_ok', dead });
});
