const node = createNode();
let reads = 0;

// Sends a request about the counter to the service.
function store(body) {
  return node.call('seq-kv', { key: 'counter', ...body });
}

async function readCounter() {
  try {
    return (await store({ type: 'read' })).value;
  } catch (error) {
    if (error.code === 20) return 0; // It does not exist yet.
    throw error;
  }
}

async function add(delta) {
  const from = await readCounter();
  const to = from + delta;
  try {
    await store({ type: 'cas', from, to, create_if_not_exists: true });
  } catch (error) {
    if (error.code !== 22) throw error;
    await add(delta); // Another node was faster.
  }
}

node.on('add', async (request) => {
  await add(request.body.delta);
  node.reply(request, { type: 'add_ok' });
});

node.on('read', async (request) => {
  // After its own write, a node sees no older state.
  await store({ type: 'write', key: node.id, value: ++reads });
  const value = await readCounter();
  node.show(`last read: ${value}`);
  node.reply(request, { type: 'read_ok', value });
});
