package runner

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/resource"
)

// resourceHost is the machine of the resource outside the service. No fault selects it.
const resourceHost = "10.0.3.1"

// outside is the resource as a process of the world. It keeps nothing on its disk.
type outside struct{ resource *resource.Resource }

// NetEvent implements sim.Server.
func (o outside) NetEvent(_ clock.Now, ev net.Event) { o.resource.NetEvent(ev) }

// DiskDone implements sim.Server.
func (outside) DiskDone(clock.Now, disk.Done) {
	panic("runner: the resource has submitted nothing to a disk")
}

// Wake implements sim.Server.
func (outside) Wake(clock.Now) {}

// addOutside adds the resource, which runs from the start.
func (w *world) addOutside() {
	w.accesses = accesses{w.log, map[access]history.Handle{}}
	mustStart(w.sim.AddProcess(resourceHost, func(env sim.Env, _ clock.Now) (sim.Server, error) {
		return outside{resource.New(env.Net, w.effect)}, nil
	}))
}

// effect is called once for each request to the resource, when it takes effect or is refused.
func (w *world) effect(q resource.Request, reply resource.Reply) {
	w.accesses.effect(q, reply)
	for _, r := range w.runtimes {
		r.Effect(q, reply)
	}
}

// accesses is where the evidence has the requests of programs to the resource: a request may
// take effect although its answer never arrives, and after its client has died.
type accesses struct {
	log *history.Log
	at  map[access]history.Handle
}

// access names a request.
type access struct {
	client int
	id     uint64
}

func (a *accesses) began(q resource.Request, h history.Handle) { a.at[access{q.Client, q.ID}] = h }

func (a *accesses) effect(q resource.Request, r resource.Reply) {
	if h, builtIn := a.at[access{q.Client, q.ID}]; builtIn {
		a.log.Ops[h].Version = r.Version
	}
}
