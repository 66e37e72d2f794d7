//go:build linux && (amd64 || arm64)

package pins

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// The pinned programs in Go. Each has one goroutine and uses no library, so its digest needs no special runtime.
// A change to one of them changes its pins: add a program instead.

// goClients are the clients of the servers of a scenario file.
var goClients = map[string][]scenarios.Role{
	"caller": {{Name: "caller", Count: 2, Run: caller}},
	"conf":   {{Name: "conf", Count: 1, Run: printConf}},
	"waiter": {{Name: "waiter", Count: 1, Run: func(p *guest.Process) {
		p.Acquiring("lock")
		caller(p)
	}}},
}

var goScenarios = map[string]func() *scenarios.Scenario{
	"lock":            onZooKeeper(lock{declaresWait: true}.turn),
	"undeclared-wait": onZooKeeper(lock{losesWakeUp: true}.turn),
	"lost-wake-up":    onZooKeeper(lock{declaresWait: true, losesWakeUp: true}.turn),
	"stale-grant":     onZooKeeper(trustOldTurn),
	"leaked-permit":   onZooKeeper(leakPermit),
	"election":        onZooKeeper(lead),
	"queue":           onZooKeeper(produceOrConsume),
	"view":            onZooKeeper(follow, scenarios.Write{Path: "/nodes", Children: true}),
	"asserts":         onZooKeeper(func(s *session) { s.children(false) }),
	"lettered-ids":    onZooKeeper(useLetteredID),
	"suffixed-ids":    onZooKeeper(useSuffixedID),
	"multis":          onZooKeeper(twoMultis),
	"long-session":    longSession,
	"local-sessions":  localSessions,
	"members-leave":   membersLeave,
	"cluster":         cluster(0),
	"slow-cluster":    cluster(23 * time.Second),
	"stuck-cluster":   cluster(time.Hour),
}

func ask(p *guest.Process) error {
	conn, err := p.Dial("tcp", "db1:7000", time.Second)
	if err != nil {
		return errors.New("no connection")
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Second))
	io.WriteString(conn, "GET /\n")
	if _, err := conn.Read(make([]byte, 64)); err != nil {
		return errors.New("no answer")
	}
	return nil
}

func caller(p *guest.Process) {
	for p.Running() {
		p.Printf("%v", ask(p))
		time.Sleep(1500 * time.Millisecond)
	}
}

// cluster has a server that is silent from the fifth second until some time.
func cluster(silentUntil time.Duration) func() *scenarios.Scenario {
	serve := func(p *guest.Process) {
		listener, err := p.Listen("tcp", ":7000")
		for err == nil {
			var conn io.ReadWriteCloser
			if conn, err = listener.Accept(); err != nil {
				return
			}
			if p.Elapsed() < 5*time.Second || p.Elapsed() > silentUntil {
				conn.Read(make([]byte, 64))
				io.WriteString(conn, "ok\n")
			}
			conn.Close()
		}
	}
	return func() *scenarios.Scenario {
		service := &scenarios.Service{Name: "pinned", Roles: []scenarios.Role{{Name: "db", Count: 1, Run: serve}}, GuestProbe: ask}
		return scenarios.Cluster(service, time.Second, 10*time.Second, goClients["caller"]...)
	}
}

// onZooKeeper has three clients, which repeat a turn with a new session each time.
func onZooKeeper(turn func(*session), writes ...scenarios.Write) func() *scenarios.Scenario {
	program := func(p *guest.Process, _ []workloads.Op) {
		for n := p.Index(); p.Running(); n++ {
			if s := connect(p, n); s != nil {
				turn(s)
				s.close()
			}
			time.Sleep(400 * time.Millisecond)
		}
	}
	return func() *scenarios.Scenario {
		s := scenarios.Guests("pinned", 3, 3, sessionTimeout, 8*time.Second, program)
		s.Production, s.Partial, s.GuestChecks.Writes = true, true, writes
		return s
	}
}

type lock struct{ declaresWait, losesWakeUp bool }

func (l lock) turn(s *session) {
	if l.declaresWait {
		s.p.Acquiring(parent)
	}
	own, first := l.awaitTurn(s)
	if !first {
		if l.declaresWait {
			s.p.AcquireFailed(errors.New("no session"))
		}
		return
	}
	s.p.AcquiredAs(parent, 0, 0)
	time.Sleep(300 * time.Millisecond)
	s.p.Releasing()
	s.delete(own)
	s.p.Released()
}

// trustOldTurn takes the lock for granted in a new session, if its wait has failed.
func trustOldTurn(s *session) {
	s.p.Acquiring(parent)
	own, first := lock{}.awaitTurn(s)
	if !first {
		time.Sleep(2 * sessionTimeout)
		if s = connect(s.p, s.p.Index()); s == nil {
			return
		}
		defer s.close()
	}
	s.p.AcquiredAs(parent, 0, 0)
	time.Sleep(500 * time.Millisecond)
	s.p.Releasing()
	s.delete(own)
	s.p.Released()
}

// leakPermit has one client take turns at a semaphore, beside a node that it has forgotten.
func leakPermit(s *session) {
	if s.p.Index() != 1 {
		return
	}
	s.p.Permits(parent, 2)
	s.createChild("", ephemeral|sequential)
	for s.works() {
		s.p.Acquiring(parent)
		own := s.createChild("", ephemeral|sequential)
		s.p.AcquiredAs(parent, 0, 0)
		time.Sleep(500 * time.Millisecond)
		s.p.Releasing()
		s.delete(own)
		s.p.Released()
	}
}

// awaitTurn creates a node, and waits until it is the first.
func (l lock) awaitTurn(s *session) (own string, first bool) {
	own = s.createChild("", ephemeral|sequential)
	for s.works() {
		all := s.children(false)
		i := slices.Index(all, own)
		if i <= 0 {
			return own, i == 0
		}
		if l.losesWakeUp {
			time.Sleep(150 * time.Millisecond)
		}
		if s.watch(all[i-1]) || l.losesWakeUp {
			s.awaitEvent()
		}
	}
	return own, false
}

func lead(s *session) {
	s.p.NotLeading(parent)
	if _, first := (lock{}).awaitTurn(s); first {
		s.p.Leading(parent)
		s.awaitEvent()
		s.p.NotLeading(parent)
	}
}

// produceOrConsume loses an item if the reply to its deletion is lost.
func produceOrConsume(s *session) {
	if s.p.Index() == 1 {
		item := fmt.Sprint("item-", s.p.Elapsed().Milliseconds())
		s.p.Enqueuing(parent, item)
		if s.createChild(item, 0) != "" {
			s.p.Enqueued(parent, item)
		}
		return
	}
	for _, item := range s.children(false) {
		if s.delete(item) {
			s.p.Processed(parent, item)
		}
	}
}

func follow(s *session) {
	for all := s.children(true); s.works(); all = s.children(true) {
		s.p.ViewChildren(parent, all)
		s.awaitEvent()
	}
}

// useLetteredID names a node by an id that is spelled like a word.
func useLetteredID(s *session) {
	s.delete(s.createChild(fmt.Sprintf("job-%c%c", 'k'+s.p.Index(), 'a'+s.xid%26), ephemeral))
}

// useSuffixedID names its nodes with a number and with capitals, which are a word or an id, depending on the engine.
func useSuffixedID(s *session) {
	s.delete(s.createChild(fmt.Sprintf("n1-Q%c%c", 'K'+s.p.Index(), 'A'+s.xid%26), ephemeral))
}

// twoMultis makes requests that are one class or two, depending on the engine.
func twoMultis(s *session) {
	none := integer(-1)
	for _, op := range []wire.OpCode{wire.OpCheck, wire.OpDelete} {
		header, end := slices.Concat(integer(int32(op)), []byte{0}, none), slices.Concat(none, []byte{1}, none)
		s.call(int32(wire.OpMulti), header, text(parent+"/missing"), none, end)
	}
	s.children(false)
}

// longSession has a client that asks for a session of 30 s, and abandons it.
func longSession() *scenarios.Scenario {
	return scenarios.Guests("pinned", 3, 1, sessionTimeout, 2*time.Second, func(p *guest.Process, _ []workloads.Op) {
		if s := connectFor(p, 0, 30*time.Second); s != nil {
			s.conn.Close()
		}
	})
}

func localSessions() *scenarios.Scenario {
	s := onZooKeeper(useLetteredID)()
	s.Fix = func(p *scenarios.Plan) { p.Modes.LocalSessions = true }
	return s
}

func printConf(p *guest.Process) {
	if conn, err := p.Dial("tcp", p.Servers()[0], time.Second); err == nil {
		defer conn.Close()
		conn.SetDeadline(time.Now().Add(time.Second))
		io.WriteString(conn, "conf")
		answer, _ := io.ReadAll(conn)
		p.Printf("%q", answer)
	}
}

// membersLeave has a client that breaks a condition of the tree as it ends by itself.
func membersLeave() *scenarios.Scenario {
	s := scenarios.Guests("pinned", 3, 1, sessionTimeout, 2*time.Second, func(p *guest.Process, _ []workloads.Op) {
		if s := connect(p, 0); s != nil {
			s.createChild("member", ephemeral)
			for range 12 {
				time.Sleep(250 * time.Millisecond)
				s.children(false)
			}
			s.close()
		}
	})
	hasMember := func(tree *properties.Tree) error {
		if len(tree.Children(parent)) == 0 {
			return errors.New("no member")
		}
		return nil
	}
	s.Properties = []properties.Property{{Kind: recorded.Eventually, Name: "a member", Check: hasMember}}
	return s
}
