package resolved

import (
	"slices"

	"github.com/zoobreak/zoobreak/sim/guest"
)

// Kind is one way to run guests. A nil kind stands for a built-in process, which is a state machine.
// What a world can do to a guest depends only on its kind.
type Kind struct {
	// Controlled says that guests can be paused, slowed and killed, and can have clock faults, disks and crash points.
	// Otherwise only the network fails.
	Controlled bool
	// deterministic says that equal plans give equal digests.
	deterministic bool
	tier          string // for reports
	// MaxIncarnations limits the incarnations of all guests of a run together. 0 is no limit.
	MaxIncarnations int
}

// InProcess is the kind of guests that are Go functions, run in a bubble. Only the runtime of tier B controls them.
var InProcess = &Kind{
	Controlled: guest.Exact, deterministic: guest.Exact, tier: map[bool]string{false: "A", true: "B"}[guest.Exact],
	MaxIncarnations: guest.MaxLives,
}

// InExactWorker is InProcess as a program on the stock runtime sees it whose workers have the deterministic one.
var InExactWorker = &Kind{Controlled: true, deterministic: true, tier: "B", MaxIncarnations: guest.MaxLives}

// RealProcess is the kind of guests that are commands.
var RealProcess = &Kind{Controlled: true, deterministic: true, tier: "process"}

// Kinds are those of some guests. A kind may appear more than once.
type Kinds []*Kind

// Controlled reports whether every one of the kinds is controlled.
func (kinds Kinds) Controlled() bool {
	return !slices.ContainsFunc(kinds, func(k *Kind) bool { return k != nil && !k.Controlled })
}

// HasInProcess reports whether a guest is a Go function.
func (kinds Kinds) HasInProcess() bool {
	return slices.Contains(kinds, InProcess) || slices.Contains(kinds, InExactWorker)
}

// HasRealProcesses reports whether a guest is a command.
func (kinds Kinds) HasRealProcesses() bool { return slices.Contains(kinds, RealProcess) }

// Exact reports whether equal plans give equal digests.
func (kinds Kinds) Exact() bool {
	return !slices.ContainsFunc(kinds, func(k *Kind) bool { return !k.deterministic })
}

// Tier names the kind of determinism, for reports.
func (kinds Kinds) Tier() string {
	switch {
	case len(kinds) == 0:
		return "exact"
	case slices.Contains(kinds, InExactWorker):
		return InExactWorker.tier
	case kinds.HasInProcess():
		return InProcess.tier
	default:
		return kinds[0].tier
	}
}
