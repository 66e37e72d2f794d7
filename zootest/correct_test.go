package zootest

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/internal/slowtest"
)

// A finding in any of these programs is a false positive. For a long run: -zoobreak.seeds=1..5000.
func TestCorrectProgramsPass(t *testing.T) {
	slowtest.Mark(t)
	for name, c := range map[string]struct {
		program func(*Process, *zk.Conn)
		options []Option
	}{
		"watcher":   {watcher, []Option{Writes("/config")}},
		"discovery": {discovery, []Option{WritesChildren("/services")}},
		"election":  {election, nil},
	} {
		t.Run(name, func(t *testing.T) {
			Hunt(t, World{}, func(p *Process) {
				withSession(p, func(conn *zk.Conn) { c.program(p, conn) })
			}, append(c.options, Seeds(10))...)
		})
	}
}

// follow calls read again after each error, and after each event of the watch that it sets.
func follow(p *Process, read func() (<-chan zk.Event, error)) {
	for p.Running() {
		events, err := read()
		if err != nil {
			time.Sleep(100 * time.Millisecond)
			continue
		}
		select {
		case <-events:
		case <-p.Context().Done():
		}
	}
}

func watcher(p *Process, conn *zk.Conn) {
	p.ViewMissing("/config")
	for p.Running() && conn.AddAuth("digest", []byte("user:password")) != nil {
		time.Sleep(100 * time.Millisecond)
	}
	follow(p, func() (<-chan zk.Event, error) {
		data, _, events, err := conn.GetW("/config")
		if err == nil {
			p.View("/config", data)
		}
		return events, err
	})
}

// claim creates an ephemeral node unless it exists, watches it, and reports whether it is this session's.
func claim(conn *zk.Conn, path string) (own bool, events <-chan zk.Event, err error) {
	conn.Create(path, nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	_, stat, events, err := conn.GetW(path)
	return err == nil && stat.EphemeralOwner == conn.SessionID(), events, err
}

func discovery(p *Process, conn *zk.Conn) {
	p.Registered("/services")
	go follow(p, func() (<-chan zk.Event, error) {
		_, events, err := claim(conn, "/services/"+p.Host())
		return events, err
	})
	follow(p, func() (<-chan zk.Event, error) {
		names, _, events, err := conn.ChildrenW("/services")
		if err == nil {
			p.ViewChildren("/services", names)
		}
		return events, err
	})
}

func election(p *Process, conn *zk.Conn) {
	follow(p, func() (<-chan zk.Event, error) {
		p.NotLeading("/leader")
		own, events, err := claim(conn, "/leader")
		if own {
			p.Leading("/leader")
		}
		return events, err
	})
}
