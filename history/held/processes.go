package held

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Process is what one guest did in its last incarnation.
type Process struct {
	Client   int
	Born     uint64 // the position at which the incarnation began
	Dials    []*history.Fact
	Returned *history.Fact // nil while it runs
}

// Census is what the programs had at one instant.
type Census struct {
	*history.Fact
	Goroutines, Connections []*history.Fact
}

// Process returns that of a client. It is empty if the client has done nothing.
func (x *Index) Process(client int) *Process {
	if p := First(x.Processes, func(p *Process) bool { return p.Client == client }); p != nil {
		return p
	}
	if p := First(x.Retired, func(p *Process) bool { return p.Client == client }); p != nil {
		return p
	}
	return &Process{Client: client}
}

// retire takes a process out of those from which progress is expected.
func (x *Index) retire(f *history.Fact) {
	p := x.Process(f.Client)
	p.Returned = f
	x.Processes = slices.DeleteFunc(x.Processes, func(other *Process) bool { return other == p })
	x.Retired = append(x.Retired, p)
}

func (x *Index) addProcess(client int) *Process {
	p := x.Process(client)
	if !slices.Contains(x.Processes, p) {
		x.Processes = append(x.Processes, p)
	}
	return p
}

func (x *Index) addGuestFact(f *history.Fact) {
	x.HoldRules = x.HoldRules || f.Guest.HoldRules
	switch {
	case f.Kind == history.Dialed:
		p := x.addProcess(f.Client)
		p.Dials = append(p.Dials, f)
	case f.Kind == history.LeaseGranted:
		x.leases[f.Client] = append(x.leases[f.Client], f)
	case f.Kind == history.ProgressAwaited:
		x.Awaited = f
	case f.Kind == history.Census:
		x.Censuses = append(x.Censuses, &Census{Fact: f})
	case f.Guest.Group == nil || len(x.Censuses) == 0:
	case f.Kind == history.Blocked:
		c := x.Censuses[len(x.Censuses)-1]
		c.Goroutines = append(c.Goroutines, f)
	case f.Kind == history.LeftOpen:
		c := x.Censuses[len(x.Censuses)-1]
		c.Connections = append(c.Connections, f)
	}
}

// IsRunning reports whether the incarnation that did something at a position has neither returned nor been killed.
// A server counts only if it has declared a wait for a lock, or uses ZooKeeper.
func (x *Index) IsRunning(client int, position uint64) bool {
	if client < 0 {
		return (x.declaresWait[client] || x.IsServerWithSession(client)) && !x.KilledAfter(client, position)
	}
	p := x.Process(client)
	return client > 0 && p.Born < position && p.Returned == nil
}

// KilledAfter reports whether a process was killed after a position.
func (x *Index) KilledAfter(client int, position uint64) bool {
	return x.Died.Between(client, position, Endless)
}

// StoppedAt returns when all programs were told to stop, or clock.Never.
func (x *Index) StoppedAt() clock.Instant {
	if len(x.Censuses) == 0 {
		return clock.Never
	}
	return x.Censuses[0].Guest.Since
}
