//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"syscall"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// call is a row of the table of system calls.
type call struct {
	name    string
	support support
	handle  handler // nil if the call is never trapped
	traits  traits
	note    string // what is missing of a simulated call, or why another one fails
}

type handler = func(*thread) result

// support says who answers a call.
type support int

const (
	isRefused   support = iota // it fails with ENOSYS, and the run names it
	isAbsent                   // it fails with ENOSYS as on an older kernel, and the run names it if the program complains
	isIgnored                  // it succeeds without effect
	isPassed                   // the real kernel makes it
	isSimulated                // its handler answers
)

// traits say how a simulated call is trapped and scheduled.
type traits uint8

const (
	switches    traits = 1 << iota // threads affect each other through it, so the scheduler may choose another after it
	takesPath                      // it may be about a file of the real machine
	takesNoTime                    // it does not count towards a time slice
	readsFile                      // it takes no time if its first argument is the descriptor of a real file
	untrapped                      // the filter fails it with ENOSYS, so it does not affect the schedule
	unlinks                        // it renames or deletes a file, so a crash point follows it
)

func (c *call) has(t traits) bool { return c.traits&t != 0 }

func handled(name string, handle handler, t traits) call {
	return call{name: name, support: isSimulated, handle: handle, traits: t}
}

// except says what is missing of a simulated call.
func (c call) except(missing string) call {
	c.note = missing
	return c
}

// passed is for calls that concern only the caller's own memory and signal handlers, even if it is root.
// docs/reference/simulated-linux.md gives the reason for each.
func passed(name string) call { return call{name: name, support: isPassed} }

// ignored is for hints, and settings that mean nothing in a simulation. None of them may promise durability.
func ignored(name string) call { return call{name: name, support: isIgnored, handle: succeed} }

func absent(name, why string) call {
	return call{name: name, support: isAbsent, note: why, handle: fails(syscall.ENOSYS), traits: takesNoTime}
}

func refused(name, why string) call {
	return call{name: name, note: why, handle: func(t *thread) result { return t.refuse("the system call "+name, syscall.ENOSYS) }}
}

// unless makes a refusal routine for a caller that has a fallback. Event loops such as libuv try io_uring at every start.
func (c call) unless(hasFallback func(*thread) bool) call {
	refuse := c.handle
	c.handle = func(t *thread) result {
		if hasFallback(t) && !t.host.rules.CoarseRefusals {
			return t.lack(syscall.ENOSYS)
		}
		return refuse(t)
	}
	return c
}

func fails(errno syscall.Errno) handler { return func(t *thread) result { return t.lack(errno) } }

// calls is today's table, by the numbers of this architecture. It is set by init, because its handlers refer to it.
var calls []call

func init() {
	byName := map[string]call{}
	for _, c := range callTable() {
		byName[c.name] = c
	}
	for _, name := range abi.CallNames() {
		calls = append(calls, byName[name])
	}
}

// policyFor returns what the real kernel does for the programs of a plan.
func policyFor(rules *engine.Rules) child.Policy {
	p := child.Policy{
		NoTerminals: rules.NoTerminals, ParksSpinners: !rules.SpinnersKeepRunning,
		SimulatesProcessor: !rules.RealProcessorCounters, Siblings: !rules.RealSignals,
		PreemptsGo: !rules.OnlyCyclesAreParked, NoHugePages: !rules.UnfilteredMemoryCalls, HidesCore: !rules.RealUserAndPaths,
	}
	for number, c := range callsFor(rules) {
		switch {
		case c.support == isPassed:
			p.Native = append(p.Native, uint32(number))
		case c.has(untrapped):
			p.Absent = append(p.Absent, uint32(number))
		}
	}
	return p
}

func (h *host) policy() child.Policy {
	p := policyFor(h.rules)
	p.Forecasts = h.guest.config.Forecasts != nil
	return p
}

// row returns the row of the call in which the thread has stopped. A number without one is refused.
func (t *thread) row() *call {
	if table := t.host.table; 0 <= t.Number && int(t.Number) < len(table) && table[t.Number].handle != nil {
		return &table[t.Number]
	}
	unknown := refused(fmt.Sprint("number ", t.Number), notSimulated)
	return &unknown
}
