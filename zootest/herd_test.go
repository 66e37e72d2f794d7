package zootest

import (
	"path"
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
)

// takeTurn holds a lock once. It watches the whole queue, or only the node before its own.
func takeTurn(p *Process, c *zk.Conn, watchesAll bool) {
	c.Create("/lock", nil, 0, anybody)
	node, _ := c.Create("/lock/n-", nil, zk.FlagEphemeralSequential, anybody)
	for {
		queue, _, _ := c.Children("/lock")
		var changed <-chan zk.Event
		if watchesAll {
			queue, _, changed, _ = c.ChildrenW("/lock")
		}
		slices.Sort(queue)
		place := slices.Index(queue, path.Base(node))
		if place == 0 {
			break
		}
		if !watchesAll {
			_, _, changed, _ = c.GetW("/lock/" + queue[place-1])
		}
		if changed != nil {
			<-changed
		}
	}
	p.AcquiredAs("/lock", 0, 0)
	time.Sleep(200 * time.Millisecond)
	p.Released()
	c.Delete(node, -1)
}

func followQueue(p *Process, c *zk.Conn) {
	c.Create("/lock", nil, 0, anybody)
	for p.Running() {
		_, _, changed, _ := c.ChildrenW("/lock")
		select {
		case <-changed:
		case <-p.Context().Done():
		}
	}
}

// standForMaster leads once, in an election on a single node.
func standForMaster(p *Process, c *zk.Conn) {
	for {
		if _, err := c.Create("/master", nil, zk.FlagEphemeral, anybody); err == nil {
			break
		}
		if _, _, gone, err := c.GetW("/master"); err == nil {
			<-gone
		}
	}
	p.Leading("/master")
	time.Sleep(200 * time.Millisecond)
	p.NotLeading("/master")
}

func init() {
	add := func(name string, program func(*Process, *zk.Conn), options ...Option) {
		victims = append(victims, testing.InternalTest{Name: name, F: func(t *testing.T) {
			run := func(p *Process) { withSession(p, func(c *zk.Conn) { program(p, c) }) }
			Hunt(t, World{Servers: 1, Clients: 6, Duration: 3 * time.Second}, run, append(options, NoFaults())...)
		}})
	}
	add("HerdOfWaiters", func(p *Process, c *zk.Conn) { takeTurn(p, c, true) })
	add("HerdOfCandidates", standForMaster, AllChecks())
	add("NoHerdInAQueue", func(p *Process, c *zk.Conn) { takeTurn(p, c, false) }, AllChecks())
	add("NoHerdOfObservers", func(p *Process, c *zk.Conn) {
		if p.Index() > 2 {
			followQueue(p, c)
		} else {
			takeTurn(p, c, false)
		}
	}, AllChecks())
}

func TestTheHerd(t *testing.T) {
	requireHunt(t, "HerdOfWaiters", true, `warning.*HERD is violated: .* woke 4 waiters who then waited again`)
	requireHunt(t, "HerdOfCandidates", false, `HERD.*release of /master`)
	requireHunt(t, "NoHerdInAQueue", true, `ZooKeeper requests: \d\.\d per acquisition`)
	requireHunt(t, "NoHerdOfObservers", true, `Saw 2 acquisitions`)
}
