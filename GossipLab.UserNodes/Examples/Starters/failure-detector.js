const node = createNode();
const heardAt = {}; // For each peer, the time of its last message.

node.on('init', () => {
  for (const peer of node.peers) heardAt[peer] = Date.now();
});

setInterval(() => {
  for (const peer of node.peers) node.send(peer, { type: 'alive' });
}, 1000);

node.on('alive', (request) => {
  heardAt[request.src] = Date.now();
});

node.on('status', (request) => {
  const isSilent = (peer) => Date.now() - heardAt[peer] > 1500;
  const dead = node.peers.filter(isSilent);
  node.reply(request, { type: 'status_ok', dead });
});
