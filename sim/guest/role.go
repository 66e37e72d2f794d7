package guest

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Tap decodes one connection of a guest into operations of the history.
type Tap interface {
	Sent(at clock.Instant, b []byte)
	Got(at clock.Instant, b []byte)
	Broken(at clock.Instant)
}

// Decoder returns the Tap for a connection that a guest opens to a port, or nil to record nothing of it.
type Decoder func(log *history.Log, client int, port net.Port) Tap

func (s *Spec) decode(port net.Port) Tap {
	if s.Decode == nil {
		return DecodeZooKeeper(s.Log, s.Index, port)
	}
	return s.Decode(s.Log, s.Index, port)
}

// Supervisor is the world's side of a guest that is a server. The driver calls its methods.
type Supervisor interface {
	Leads(term uint64)
	Follows()
	// Exited says that the program returned while it was meant to run.
	Exited()
}

// Index returns the process's number in the history: from 1 for a client, 0 for the probe, and history.ServerAsClient
// for a server.
func (p *Process) Index() int { return p.spec.Index }

// Role returns the name of the process's role. It is empty in a world without roles.
func (p *Process) Role() string { return p.spec.Role }

// Instance returns which process of its role this is, from 1.
func (p *Process) Instance() int { return p.spec.Instance }

// HostsOf returns the hosts of a role's processes, in the order of their Instance.
func (p *Process) HostsOf(role string) []string { return append([]string(nil), p.spec.Roles[role]...) }

// Leads declares that this server has become the leader, in a term or epoch. Faults that select the leader hit the
// server that declared it last. It does not block.
func (p *Process) Leads(term uint64) { p.tell("Leads", record.Leads{Term: term}) }

// Follows declares that this server does not lead, so that reports show where its leadership ended. It does not block.
func (p *Process) Follows() { p.tell("Follows", record.Follows{}) }

// Applied declares that this server has applied its log up to an index, and gives a hash of its state then. All servers of a
// role must declare the same for an index, also after a restart. It does not block.
func (p *Process) Applied(index uint64, hash string) {
	p.tell("Applied", record.Applied{Index: index, Hash: hash})
}

// tell posts a request that only a server may make.
func (p *Process) tell(method string, r record.Request) {
	if p.spec.Supervisor == nil {
		panic("guest: " + p.spec.Name + " calls " + method + ", and is not a server")
	}
	p.record(r)
}

// Serve is Start for a server. If the program returns while Running is true, the Supervisor is notified that it
// exited.
func (p Incarnation) Serve(program func(*Process)) {
	p.Start(func(p *Process) {
		program(p)
		if p.Running() {
			p.tell("Serve", record.Exited{})
			<-p.ctx.Done()
		}
	})
}

// probeInterval lies between two attempts of a probe.
const probeInterval = 100 * time.Millisecond

// Probe is Start for a program that repeats an attempt until it succeeds, and records each as a history.Probe.
func (p Incarnation) Probe(attempt func(*Process) error) {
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
