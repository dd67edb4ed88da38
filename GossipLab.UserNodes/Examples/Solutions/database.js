const node = createNode();
let held = { value: null, generation: 0, writer: '' };

node.on('write', (request) => {
  const generation = held.generation + 1;
  held = { value: request.body.value, generation, writer: node.id };
  node.reply(request, { type: 'write_ok' });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', value: held.value });
});

// Five times a second, tell one other node.
setInterval(() => {
  const { generation, writer } = held;
  if (generation > 0) node.show(`gen ${generation} by ${writer}`);
  const place = Math.floor(Math.random() * node.peers.length);
  node.send(node.peers[place], { type: 'gossip', held });
}, 200);

node.on('gossip', (request) => {
  const other = request.body.held;
  const isTie = other.generation === held.generation;
  const winsTie = isTie && other.writer > held.writer;
  if (other.generation > held.generation || winsTie) held = other;
});
