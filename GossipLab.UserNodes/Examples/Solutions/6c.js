const node = createNode();
const held = new Map(); // For each key the write that has won.
const unsent = {}; // For each peer the writes that it may lack, by key.
let clock = 0;

// All writes of a transaction have the same time and writer. Among them,
// the later step wins.
function wins(write, old) {
  if (write.time !== old.time) return write.time > old.time;
  if (write.writer !== old.writer) return write.writer > old.writer;
  return write.step > old.step;
}

function store(write) {
  const old = held.get(write.key);
  if (!old || wins(write, old)) held.set(write.key, write);
  clock = Math.max(clock, write.time);
}

node.on('init', () => {
  for (const peer of node.peers) unsent[peer] = new Map();
});

node.on('txn', (request) => {
  const time = clock + 1;
  const writes = [];
  const txn = request.body.txn.map(([kind, key, value], step) => {
    if (kind === 'r') return [kind, key, held.get(key)?.value ?? null];
    const write = { key, value, time, writer: node.id, step };
    store(write);
    writes.push(write);
    for (const peer of node.peers) unsent[peer].set(key, write);
    return [kind, key, value];
  });
  if (writes.length > 0) push(writes);
  node.reply(request, { type: 'txn_ok', txn });
});

async function replicate(peer) {
  const writes = [...unsent[peer].values()];
  if (writes.length === 0) return;
  try {
    await node.call(peer, { type: 'replicate', writes });
  } catch {
    return; // They are sent again.
  }
  for (const write of writes) {
    if (unsent[peer].get(write.key) === write) unsent[peer].delete(write.key);
  }
}

setInterval(() => node.peers.forEach(replicate), 500);

node.on('replicate', (request) => {
  request.body.writes.forEach(store);
  node.reply(request, { type: 'replicate_ok' });
});

// The fast way. What it loses, replicate brings later.
function push(writes) {
  for (const peer of node.peers) node.send(peer, { type: 'push', writes });
}

node.on('push', (request) => request.body.writes.forEach(store));
