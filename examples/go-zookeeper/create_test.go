package gozookeeper

import (
	"fmt"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

// CreateProtectedEphemeralSequential is there to make one node however often the connection breaks. It looks for the node of its first try
// at whatever server it gets to, which may not have heard of it yet.
func TestAProtectedCreateMakesTwoNodes(t *testing.T) {
	slowtest.ShortSeeds(t)
	once := zootest.Promise{ID: "CREATE-once", Quote: "A protected create makes one node, whatever becomes of its connection.", Class: outcome.Bug}
	hunt(t, 3, func(p *zootest.Process) {
		conn := connect(p)
		defer conn.Close()
		conn.Create("/nodes", nil, 0, zk.WorldACL(zk.PermAll))
		for p.Running() {
			made, err := conn.CreateProtectedEphemeralSequential("/nodes/n-", nil, zk.WorldACL(zk.PermAll))
			if err != nil {
				time.Sleep(100 * time.Millisecond)
				continue
			}
			if all, err := sameGUID(conn, made); err == nil {
				wrong := ""
				if len(all) > 1 {
					wrong = fmt.Sprintf("one call has made %s", strings.Join(all, " and "))
				}
				once.Looked(p, wrong)
			}
			conn.Delete(made, -1)
		}
	}, "CREATE-once: seen by a program", zootest.Judge(once.Checker()))
}

// sameGUID lists the nodes that the call which made one has made.
func sameGUID(conn *zk.Conn, made string) (all []string, err error) {
	guid := path.Base(made)[:len("_c_")+32]
	if _, err := conn.Sync("/nodes"); err != nil {
		return nil, err
	}
	children, _, err := conn.Children("/nodes")
	for _, c := range children {
		if strings.HasPrefix(c, guid) {
			all = append(all, c)
		}
	}
	return all, err
}
