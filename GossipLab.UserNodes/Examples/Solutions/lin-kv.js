const node = createNode();
const keys = {}; // For each key: promised, accepted and value.
let round = 0;

// Paxos for each key, as in "CASPaxos" (Rystsov 2018). A ballot
// numbers an attempt, and no two attempts have the same.
node.on('vote', (request) => {
  const { key, ballot, stores, value } = request.body;
  const state = keys[key] ??= { promised: 0, accepted: 0, value: null };
  round = Math.max(round, Math.floor(ballot / 100));
  if (ballot < state.promised) {
    return node.reply(request, { type: 'error', code: 11 });
  }
  state.promised = ballot;
  if (stores) Object.assign(state, { accepted: ballot, value });
  node.reply(request, { type: 'vote_ok', ...state });
});

// Returns the votes of a majority; null if there is none in time.
function askMajority(body) {
  const all = [node.id, ...node.peers];
  const votes = [];
  return new Promise((resolve) => {
    const count = (vote) => {
      if (votes.push(vote) > all.length / 2) resolve(votes);
    };
    const calls = all.map((name) =>
      node.call(name, { type: 'vote', ...body }, 300).then(count));
    Promise.allSettled(calls).then(() => resolve(null));
  });
}

// change gets the newest value, and returns the next and a reply.
async function update(request, change) {
  const key = request.body.key;
  const ballot = ++round * 100 + Number(node.id.slice(1));
  const votes = await askMajority({ key, ballot });
  if (!votes) return node.reply(request, { type: 'error', code: 11 });

  const newest = votes.reduce((a, b) => a.accepted > b.accepted ? a : b);
  const [value, reply] = change(newest.value);
  const stored = await askMajority({ key, ballot, stores: true, value });

  // Without a majority, a later attempt may still find the value.
  node.reply(request, stored ? reply : { type: 'error', code: 0 });
}

const missing = [null, { type: 'error', code: 20 }];

node.on('read', (request) => update(request, (value) =>
  value === null ? missing : [value, { type: 'read_ok', value }]));

node.on('write', (request) => update(request, () =>
  [request.body.value, { type: 'write_ok' }]));

node.on('cas', (request) => update(request, (value) => {
  if (value === null) return missing;
  return value === request.body.from
    ? [request.body.to, { type: 'cas_ok' }]
    : [value, { type: 'error', code: 22 }];
}));
