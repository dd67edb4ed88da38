// ---------------------------------------------------------------
// This part reads and writes the messages. You need not change it.
// It also works under Node.js and Maelstrom. To write to the log
// of a node, use console.error.
function createNode() {
  const handlers = new Map();
  const calls = new Map();
  let lastId = 0;
  let shown = '';
  const node = {
    id: null, // The name of this node, such as 'n0'.
    peers: [], // The names of all other nodes.

    // Sets the function that handles messages of a type.
    on(type, handler) {
      handlers.set(type, handler);
    },

    // Sends a message that needs no reply.
    send(dest, body) {
      console.log(JSON.stringify({ src: node.id, dest, body }));
    },

    reply(request, body) {
      const in_reply_to = request.body.msg_id;
      node.send(request.src, { ...body, in_reply_to });
    },

    // Shows a few words beside this node on the stage.
    show(text) {
      if (text !== shown) console.error(`@state ${text}`);
      shown = text;
    },

    // Fails the run with a text unless the condition holds.
    assert(condition, text = '') {
      if (!condition) console.error(`@broken ${text}`);
    },

    // Sends a request, and returns a promise for the body of
    // its reply. It fails with an error that has a code.
    call(dest, body, timeoutMs = 1000) {
      const msg_id = ++lastId;
      const error = new Error(`${body.type} at ${dest} failed`);
      node.send(dest, { ...body, msg_id });
      return new Promise((resolve, reject) => {
        const timer = setTimeout(end, timeoutMs, {
          type: 'error', code: 0, text: 'no reply in time',
        });
        calls.set(msg_id, end);
        function end(reply) {
          clearTimeout(timer);
          calls.delete(msg_id);
          if (reply.type !== 'error') return resolve(reply);
          error.message += `: ${reply.text}`;
          reject(Object.assign(error, { code: reply.code }));
        }
      });
    },
  };

  const input = process.stdin;
  require('readline').createInterface({ input }).on('line', (line) => {
    const message = JSON.parse(line);
    const { type, in_reply_to, node_id, node_ids } = message.body;
    if (in_reply_to !== undefined) {
      calls.get(in_reply_to)?.(message.body);
    } else if (type === 'init') {
      node.id = node_id;
      node.peers = node_ids.filter((id) => id !== node_id);
      node.reply(message, { type: 'init_ok' });
      handlers.get('init')?.(message);
    } else if (handlers.has(type)) {
      handlers.get(type)(message);
    } else {
      throw new Error(`Add a handler: node.on('${type}', ...)`);
    }
  });
  return node;
}
