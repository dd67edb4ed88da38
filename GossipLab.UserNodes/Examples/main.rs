// A node that passes the challenges echo and 3a. It needs the crate serde_json:
//
//   cargo new my-node && cd my-node && cargo add serde_json
//   gossiplab challenge 3a --starter rust > src/main.rs
//
// In real time:     cargo build --release && gossiplab challenge 3a -- target/release/my-node
// In virtual time, as long as the node starts no thread:
//   rustup target add wasm32-wasip1 && cargo build --release --target wasm32-wasip1
//   gossiplab challenge 3a target/wasm32-wasip1/release/my-node.wasm
use serde_json::{json, Value};
use std::io::{self, BufRead};

#[derive(Default)]
struct Node {
    id: Value,
    peers: Vec<Value>,
    values: Vec<Value>,
}

impl Node {
    fn handle(&mut self, request: &Value) {
        let body = &request["body"];
        match body["type"].as_str() {
            Some("init") => {
                self.id = body["node_id"].clone();
                self.peers = body["node_ids"].as_array().cloned().unwrap_or_default();
                self.peers.retain(|name| *name != body["node_id"]);
                self.reply(request, json!({"type": "init_ok"}));
            }
            Some("echo") => self.reply(request, json!({"type": "echo_ok", "echo": body["echo"]})),
            Some("topology") => self.reply(request, json!({"type": "topology_ok"})),
            Some("broadcast") => {
                self.values.push(body["message"].clone());
                self.reply(request, json!({"type": "broadcast_ok"}));
            }
            Some("read") => self.reply(request, json!({"type": "read_ok", "messages": self.values})),
            _ => panic!("no handler for {}", body["type"]),
        }
    }

    fn send(&self, dest: &Value, body: Value) {
        // Standard output is flushed at each line break.
        println!("{}", json!({"src": self.id, "dest": dest, "body": body}));
    }

    fn reply(&self, request: &Value, mut body: Value) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.send(&request["src"], body);
    }
}

fn main() -> io::Result<()> {
    let mut node = Node::default();
    for line in io::stdin().lock().lines() {
        node.handle(&serde_json::from_str(&line?)?);
    }
    Ok(())
}
