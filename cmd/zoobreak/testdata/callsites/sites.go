// Each request and line names the line that makes it.
package main

import (
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

func main() {
	conn, _, _ := zk.Connect(strings.Split(os.Getenv("ZOOKEEPER"), ","), 4*time.Second)
	go func() {
		conn.Exists("/line-16")
		time.Sleep(time.Hour)
	}()
	conn.Get("/line-19")
	conn.Children("/line-20")
	time.Sleep(time.Second)
	fmt.Println("zoobreak: fail declared in /line-22")
}
