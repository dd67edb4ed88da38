const node = createNode();

node.on('txn', (request) => {
  const txn = request.body.txn.map(([kind, key, value]) => {
    return [kind, key, value];
  });
  node.reply(request, { type: 'txn_ok', txn });
});
