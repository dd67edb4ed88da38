const node = createNode();
const own = { count: 0, hasLeft: false };
const known = {}; // For each other member, its newest entry.
const roseAt = {}; // When the count of that entry last rose.

function learn(name, entry) {
  const isNew = entry.count > (known[name]?.count ?? -1);
  if (name === node.id || !isNew) return;
  known[name] = entry;
  roseAt[name] = Date.now();
}

function stateOf(name) {
  if (known[name].hasLeft) return 'left';
  return Date.now() - roseAt[name] > 4000 ? 'dead' : 'alive';
}

// A new node knows only the introducer, so it writes to that
// one until the lists of others arrive.
node.on('init', () => {
  for (const peer of node.peers) learn(peer, { count: 0 });
});

// The members take turns, so that none is left out by chance.
setInterval(() => {
  own.count++;
  const names = Object.keys(known);
  const alive = names.filter((name) => stateOf(name) === 'alive');
  const targets = alive.length > 0 ? alive : names;
  if (targets.length === 0) return;
  const entries = { ...known, [node.id]: own };
  const target = targets[own.count % targets.length];
  node.send(target, { type: 'members', entries });
}, 200);

node.on('members', (request) => {
  const { entries } = request.body;
  for (const name in entries) learn(name, entries[name]);
});

node.on('leave', (request) => {
  own.hasLeft = true;
  node.show('leaving');
  node.reply(request, { type: 'leave_ok' });
});

node.on('status', (request) => {
  const members = {};
  for (const name in known) members[name] = stateOf(name);
  node.reply(request, { type: 'status_ok', members });
});
