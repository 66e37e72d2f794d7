package main

import (
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

func main() {
	for ; ; time.Sleep(time.Second) {
		fmt.Println("starts again after", takeTurns())
	}
}

// takeTurns uses one session, whose end removes all its nodes.
func takeTurns() error {
	conn, _, err := zk.Connect(strings.Split(os.Getenv("ZOOKEEPER"), ","), 4*time.Second)
	if err != nil {
		return err
	}
	defer conn.Close()
	for lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll)); ; time.Sleep(time.Second) {
		if err := lock.Lock(); err != nil {
			return err
		}
		time.Sleep(200 * time.Millisecond)
		if err := lock.Unlock(); err != nil {
			return err
		}
	}
}
