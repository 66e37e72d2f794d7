// Command shipped keeps an ephemeral node, and knows nothing of the simulator. It never exits.
package main

import (
	"errors"
	"log"
	"os"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

func main() {
	conn, _, err := zk.Connect(strings.Split(os.Getenv("ZOOKEEPER"), ","), 4*time.Second)
	if err != nil {
		log.Fatal(err)
	}
	for {
		register(conn, "/worker"+os.Getenv("ZOOBREAK_INSTANCE"))
		time.Sleep(time.Second / 4)
	}
}

func register(conn *zk.Conn, path string) {
	_, err := conn.Create(path, nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	if errors.Is(err, zk.ErrNodeExists) {
		return
	}
	if errors.Is(err, zk.ErrNoAuth) {
		log.Print("not allowed")
	}
}
