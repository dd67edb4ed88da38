// A node that passes the challenges echo and 3a. Save it as main.go.
//
// In virtual time:  GOOS=wasip1 GOARCH=wasm go build -o node.wasm main.go && gossiplab challenge 3a node.wasm
// In real time:     go build -o my-node main.go && gossiplab challenge 3a -- ./my-node
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"sync"
)

type body = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

var (
	mutex   sync.Mutex // Held while a message is handled. Take it in your own goroutines too.
	nodeID  string
	nodeIDs []any
	values  = []any{}
)

func handle(request message) {
	switch request.Body["type"] {
	case "init":
		nodeID = request.Body["node_id"].(string)
		nodeIDs = request.Body["node_ids"].([]any)
		reply(request, body{"type": "init_ok"})
	case "echo":
		reply(request, body{"type": "echo_ok", "echo": request.Body["echo"]})
	case "topology":
		reply(request, body{"type": "topology_ok"})
	case "broadcast":
		values = append(values, request.Body["message"])
		reply(request, body{"type": "broadcast_ok"})
	case "read":
		reply(request, body{"type": "read_ok", "messages": values})
	default:
		log.Fatalf("no handler for %v", request.Body["type"])
	}
}

func send(dest string, content body) {
	if err := json.NewEncoder(os.Stdout).Encode(message{nodeID, dest, content}); err != nil {
		log.Fatal(err)
	}
}

func reply(request message, content body) {
	content["in_reply_to"] = request.Body["msg_id"]
	send(request.Src, content)
}

func main() {
	for input := json.NewDecoder(bufio.NewReader(os.Stdin)); input.More(); {
		var request message
		if err := input.Decode(&request); err != nil {
			log.Fatal(err)
		}
		mutex.Lock()
		handle(request)
		mutex.Unlock()
	}
}
