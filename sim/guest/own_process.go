package guest

import (
	"cmp"
	"context"
	"fmt"
	mrand "math/rand"
	stdnet "net"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
	"github.com/zoobreak/zoobreak/sim/host/goclient"
)

// ownProcess is the front end of a client that is a real process. It needs no bubble: the simulator answers its system calls.
type ownProcess struct {
	goclient.Greeting
	link *goclient.Link

	// Goroutines up to firstID were there before the program, and count in no census.
	firstID int
	ops     any // a pointer to the table of its operations

	mu      sync.Mutex // guards periods
	periods periods
}

// Started is a client that has begun.
type Started struct {
	// Stop makes Running false.
	Stop func()
	// Census describes the goroutines of the program.
	Census func() *goclient.Census
}

// StartOwn runs a program as the client that the greeting describes. Ended is called when the program has, before the simulator knows.
// Ops is the one value that Shared can return. Each value from busy starts a search for a goroutine that spins.
func StartOwn(link *goclient.Link, g goclient.Greeting, ops any, program func(*Process), ended func(), busy <-chan struct{}) Started {
	o := &ownProcess{Greeting: g, link: link, ops: ops}
	p := &Process{own: o, spec: Spec{Index: g.Index, Name: g.Name}}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	if g.Stopped {
		p.cancel()
	}
	//lint:ignore SA1019 The runs of a snapshot would otherwise share all that libraries draw, such as the order of the servers.
	mrand.Seed(int64(g.Seed.Of("math/rand").Uint64()))
	go o.followPeriods()
	go func() {
		for range busy {
			o.lookForLoop()
		}
	}()
	o.firstID = newGoroutineID()
	go o.run(p, program, ended)
	return Started{p.cancel, func() *goclient.Census { return o.census(p) }}
}

func (o *ownProcess) run(p *Process, program func(*Process), ended func()) {
	defer func() { // after runtime.Goexit too
		v := recover()
		ended()
		if v != nil {
			o.link.Tell(goclient.Message{Panicked: fmt.Sprintf("%v\n%s", v, debug.Stack())})
		}
		o.link.Tell(goclient.Message{Returned: true})
	}()
	p.main.Store(int64(currentGoroutine()))
	program(p)
}

// newGoroutineID is less than the ids of all future goroutines, because the process has one processor.
func newGoroutineID() int {
	id := make(chan uint64)
	go func() { id <- currentGoroutine() }()
	return int(<-id)
}

// followPeriods notes the first id of each period.
func (o *ownProcess) followPeriods() {
	began := time.Now().Add(-o.Elapsed)
	for period := range time.Duration(history.Periods - 1) {
		time.Sleep(time.Until(began.Add((period + 1) * o.Period)))
		id := newGoroutineID()
		o.mu.Lock()
		o.periods.firstIDs = append(o.periods.firstIDs, id)
		o.mu.Unlock()
	}
}

func (o *ownProcess) census(p *Process) *goclient.Census {
	all := slices.DeleteFunc(allGoroutines(), func(g goroutine) bool { return g.id <= o.firstID })
	slices.SortFunc(all, func(g, h goroutine) int { return cmp.Compare(g.id, h.id) })
	o.mu.Lock()
	defer o.mu.Unlock()
	var c goroutines.Census
	for _, g := range all {
		group := history.Group{State: g.state, Stack: sites(g.frames), Main: int64(g.id) == p.main.Load()}
		c.Add(history.Blocked, o.Index, history.Guest{Group: &group}, o.periods.of(g))
	}
	answer := &goclient.Census{}
	for _, f := range c.Facts {
		answer.Groups = append(answer.Groups, f.Guest.Group)
	}
	return answer
}

// A goroutine spins if it is ready to run in each of so many samples, which take 10s. The odd interval keeps them out of step with
// the program's timers.
const spinSamples, spinInterval = 20, 500*time.Millisecond + 7919*time.Nanosecond

// lookForLoop tells the simulator if a goroutine of the program spins. It returns at once if none is ready to run.
func (o *ownProcess) lookForLoop() {
	var samples [][]goroutine
	for range spinSamples {
		samples = append(samples, slices.DeleteFunc(allGoroutines(), func(g goroutine) bool { return g.id <= o.firstID || !spins(g) }))
		if len(lasting(samples)) == 0 {
			return
		}
		time.Sleep(spinInterval)
	}
	var stacks [][]frame
	for _, g := range spinner(samples) {
		stacks = append(stacks, g.frames)
	}
	if len(stacks) == spinSamples {
		o.link.Tell(goclient.Message{Spins: loopIn(stacks)})
	}
}

const withoutSharedMemory = "keep that state in a p.Counter, a p.FencedCounter or a znode, or run this test without the setting processes"

// sharedWithProcess is Shared for such a client. It has only its own operations.
func sharedWithProcess[T any](o *ownProcess) *T {
	table, isPlanned := o.ops.(*T)
	if !isPlanned {
		o.link.Refuse("zootest.Shared, whose value is in the memory of one process", withoutSharedMemory)
	}
	return table
}

// listenAsProcess is Listen for such a client.
func (p *Process) listenAsProcess(network, at string) (stdnet.Listener, error) {
	l, err := stdnet.Listen(network, at)
	if err != nil {
		return nil, err
	}
	if a, ok := l.Addr().(*stdnet.TCPAddr); ok && a.IP.IsUnspecified() {
		a.IP = stdnet.ParseIP(p.Host()).To4() // the listener returns this very value each time
	}
	return l, nil
}
