package gozookeeper

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/zootest"
)

// The server loses power during the client's handshake. TCP keep-alive ends the wait 15 s later, in the last second of the run.
const lateReset = `{"version": 1, "scenario": "TestAHandshakeThatEndsLateIsTheKnownDefect", "seed": "1", "noise": 1,
	"servers": 1, "clients": 1, "duration": "10s", "session_timeout": "4s", "ops": [], "faults": [
	{"kind": "pause", "who": "server 1", "at": "2.9s", "for": "5s"},
	{"kind": "powerloss", "who": "server 1", "at": "7s", "for": "100ms"}]}`

// The program is correct, and has only had no time to finish.
func TestAHandshakeThatEndsLateIsTheKnownDefect(t *testing.T) {
	zootest.Run(t, lateReset, func(t *testing.T) {
		zootest.Hunt(t, zootest.World{Servers: 1, Clients: 1}, func(p *zootest.Process) {
			conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
			if err != nil {
				return
			}
			defer conn.Close()
			for ; p.Running(); time.Sleep(time.Second) {
				conn.Exists("/")
			}
		})
	})
}
