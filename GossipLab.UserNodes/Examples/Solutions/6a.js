const node = createNode();
const values = new Map();

node.on('txn', (request) => {
  const txn = request.body.txn.map(([kind, key, value]) => {
    if (kind === 'w') values.set(key, value);
    return [kind, key, values.get(key) ?? null];
  });
  node.reply(request, { type: 'txn_ok', txn });
});
