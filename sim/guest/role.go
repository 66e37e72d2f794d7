package guest

import (
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/tap"
	"github.com/zoobreak/zoobreak/net"
)

// Tap decodes one connection of a guest into operations of the history.
type Tap interface {
	Sent(at clock.Instant, b []byte)
	Got(at clock.Instant, b []byte)
	Broken(at clock.Instant)
}

// Decoder returns the Tap for a connection that a guest opens to a port, or nil to record nothing of it.
type Decoder func(log *history.Log, client int, port net.Port) Tap

// DecodeZooKeeper is the Decoder of ZooKeeper's client protocol, on port 2181.
func DecodeZooKeeper(log *history.Log, client int, port net.Port) Tap {
	if port != clientPort {
		return nil
	}
	return tap.ForGuest(log, client)
}

func (p *Process) decode(port net.Port) Tap {
	if p.spec.Decode == nil {
		return DecodeZooKeeper(p.spec.Log, p.spec.Index, port)
	}
	return p.spec.Decode(p.spec.Log, p.spec.Index, port)
}

// Supervisor is the world's side of a guest that is a server. The driver calls its methods.
type Supervisor interface {
	Leads(term uint64)
	Follows()
	// Exited says that the program returned while it was meant to run.
	Exited()
}

// Index is the number that the process has in the history: from 1 for a client, 0 for the probe, and
// history.ServerAsClient for a server.
func (p *Process) Index() int { return p.spec.Index }

// Role returns the name of the process's role. It is empty in a world without roles.
func (p *Process) Role() string { return p.spec.Role }

// Instance returns which process of its role this is, from 1.
func (p *Process) Instance() int { return p.spec.Instance }

// HostsOf returns the hosts of a role's processes, in the order of their Instance.
func (p *Process) HostsOf(role string) []string { return append([]string(nil), p.spec.Roles[role]...) }

// ofRole resolves a role's name to all its hosts, and "name2" to the second.
func (p *Process) ofRole(name string) []string {
	if hosts := p.HostsOf(name); len(hosts) > 0 {
		return hosts
	}
	for end := len(name) - 1; end > 0; end-- {
		n, err := strconv.Atoi(name[end:])
		if hosts := p.spec.Roles[name[:end]]; err == nil && 1 <= n && n <= len(hosts) {
			return []string{hosts[n-1]}
		}
	}
	return nil
}

// Leads says that this server has become the leader, in a term or epoch. Faults that select the leader hit the
// server that said so last. It does not block.
func (p *Process) Leads(term uint64) { p.tell("Leads", func(s Supervisor) { s.Leads(term) }) }

// Follows says that this server does not lead, so that reports show where its leadership ended. It does not block.
func (p *Process) Follows() { p.tell("Follows", Supervisor.Follows) }

func (p *Process) tell(method string, do func(Supervisor)) {
	if p.spec.Supervisor == nil {
		panic("guest: " + p.spec.Name + " calls " + method + ", and is not a server")
	}
	p.b.inbox.post(p, 0, func() {
		if !p.b.over.Load() {
			do(p.spec.Supervisor)
		}
	})
}

// Serve is Start for a server. If the program returns while Running is true, the process has exited: the Supervisor
// is told, and ends it. For the driver.
func (p *Process) Serve(program func(*Process)) {
	p.Start(func(p *Process) {
		program(p)
		if p.Running() {
			p.tell("Serve", Supervisor.Exited)
			<-p.ctx.Done()
		}
	})
}

// probeInterval lies between two attempts of a probe.
const probeInterval = 100 * time.Millisecond

// Probe is Start for a program that repeats an attempt until it succeeds, and records each as a history.Probe. For the driver.
func (p *Process) Probe(attempt func(*Process) error) {
	p.Start(func(p *Process) {
		for ; p.Running(); time.Sleep(probeInterval) {
			// An attempt may record operations itself, as process 0 or above; they must not count as overlapping this one.
			end := p.Invoke(history.Op{Kind: history.Probe, Process: -1})
			err := attempt(p)
			if err == nil {
				end(history.OK, "", nil)
				return
			}
			end(history.Fail, "", err)
		}
	})
}

// Invoke records the call of an operation with JSON arguments; its Kind defaults to history.Operation. The function that
// it returns records the outcome. The rules of Begin apply.
func (p *Process) Invoke(op history.Op) (end func(s history.Status, result history.JSON, err error)) {
	if op.Client = p.spec.Index; op.Kind == "" {
		op.Kind = history.Operation
	}
	var h history.Handle
	p.record(func() { h = p.spec.Log.Call(p.b.k.Now(), op) })
	return func(s history.Status, result history.JSON, err error) {
		p.record(func() {
			p.spec.Log.Return(h, p.b.k.Now(), s, func(op *history.Op) {
				if op.Result = result; err != nil {
					op.Error = err.Error()
				}
				p.marks.fold(*op)
			})
		})
	}
}
