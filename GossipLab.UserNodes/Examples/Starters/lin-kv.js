const node = createNode();
const entries = {}; // For each key: value, generation and writer.

// The database of the story, once for each key.
function set(key, value) {
  const generation = (entries[key]?.generation ?? 0) + 1;
  entries[key] = { value, generation, writer: node.id };
}

setInterval(() => {
  const place = Math.floor(Math.random() * node.peers.length);
  node.send(node.peers[place], { type: 'gossip', entries });
}, 200);

node.on('gossip', (request) => {
  for (const [key, other] of Object.entries(request.body.entries)) {
    const own = entries[key] ?? { generation: 0 };
    const isTie = other.generation === own.generation;
    const winsTie = isTie && other.writer > own.writer;
    if (other.generation > own.generation || winsTie) {
      entries[key] = other;
    }
  }
});

node.on('write', (request) => {
  set(request.body.key, request.body.value);
  node.reply(request, { type: 'write_ok' });
});

node.on('read', (request) => {
  const entry = entries[request.body.key];
  if (!entry) return node.reply(request, { type: 'error', code: 20 });
  node.reply(request, { type: 'read_ok', value: entry.value });
});

node.on('cas', (request) => {
  const { key, from, to } = request.body;
  const entry = entries[key];
  if (entry?.value !== from) {
    const code = entry ? 22 : 20;
    return node.reply(request, { type: 'error', code });
  }
  set(key, to);
  node.reply(request, { type: 'cas_ok' });
});
