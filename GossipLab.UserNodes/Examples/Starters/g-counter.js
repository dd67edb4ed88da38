const node = createNode();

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

node.on('add', async (request) => {
  const value = await readCounter() + request.body.delta;
  await store({ type: 'write', value });
  node.reply(request, { type: 'add_ok' });
});

node.on('read', async (request) => {
  const value = await readCounter();
  node.reply(request, { type: 'read_ok', value });
});
