package checkers

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/requests"
	"github.com/zoobreak/zoobreak/wire"
)

// AnyClient lets Liveness accept a write of any client.
const AnyClient = -1

// Liveness judges that after the last Healed fact a write of the client probe succeeds,
// and that at the end one server leads and all have the same tree.
func Liveness(probe int) Checker {
	return builtIn(livenessChecker, func(e *Evidence, r *Result) {
		healed := lastHealed(e)
		if healed == nil {
			return
		}
		r.Threat(faultBeforeHeal, faultsBefore(e, healed.Seq))
		v := &liveness{Result: r, healed: healed, servers: replay(e.Facts, ignore)}
		v.countWrites(e, probe)
		r.Examined(len(v.servers) + v.called)
		v.judge()
	})
}

func lastHealed(e *Evidence) *history.Fact { return last(e, history.Healed) }

func last(e *Evidence, kind history.FactKind) *history.Fact {
	for i := len(e.Facts) - 1; i >= 0; i-- {
		if e.Facts[i].Kind == kind {
			return &e.Facts[i]
		}
	}
	return nil
}

func faultsBefore(e *Evidence, seq uint64) int {
	n := 0
	for _, f := range e.Facts {
		if f.Kind == history.FaultOn && f.Seq < seq {
			n++
		}
	}
	return n
}

type liveness struct {
	*Result
	healed            *history.Fact
	servers           []*replica
	called, succeeded int       // writes of the probe since healing
	first             wire.Zxid // of the first that succeeded
	lostToReconfig    bool      // one lost its reply after another client's reconfig had succeeded
}

func (v *liveness) countWrites(e *Evidence, probe int) {
	for i := range e.Ops {
		op := &e.Ops[i]
		if !isWrite(op) || op.Call < v.healed.Seq || probe != AnyClient && op.Client != probe {
			continue
		}
		v.called++
		v.lostToReconfig = v.lostToReconfig || op.Status == history.Unknown && v.reconfiguredBefore(e, op)
		// A program may close the root to others. That refusal is committed like any write.
		if lockedOut := op.Code == wire.NoAuth && op.Zxid > 0; op.Status != history.OK && !lockedOut {
			continue
		}
		if v.succeeded++; v.succeeded == 1 {
			v.first = op.Zxid
		}
	}
}

// reconfiguredBefore reports whether a reconfig was sent after healing and before a write ended, and was committed. That shows
// progress by itself. It may also replace the leader, and so cut off all writes of a probe that connected late and sent them at once.
func (v *liveness) reconfiguredBefore(e *Evidence, write *history.Op) bool {
	return slices.ContainsFunc(e.Facts, func(f history.Fact) bool {
		if f.Kind != history.Applied || f.Op != wire.OpReconfig || f.Code != wire.OK {
			return false
		}
		ids := requests.NewIndex(e.Log)
		op := ids.Request(ids.Behind(&f))
		return op != nil && v.healed.Seq < op.Call && op.Call < write.Return
	})
}

// judge reports the first thing that is wrong: the later ones follow from it.
func (v *liveness) judge() {
	switch leaders := v.leaders(); {
	case leaders == 0:
		v.pending("no-leader", "no server leads at the end")
	case leaders > 1:
		v.pending("several-leaders", fmt.Sprintf("%d servers lead at the end", leaders))
	case v.succeeded == 0 && !v.lostToReconfig:
		v.pending("no-write-committed", fmt.Sprintf("none of the %d writes that the probe called since then succeeded", v.called))
	case !v.caughtUp():
		v.pending("servers-behind", "the servers end with different trees")
	}
}

func (v *liveness) leaders() int {
	n := 0
	for _, r := range v.servers {
		if r.role == history.Leading {
			n++
		}
	}
	return n
}

func (v *liveness) caughtUp() bool {
	for _, r := range v.servers {
		if !r.loaded || r.at != v.servers[0].at {
			return false
		}
	}
	return true
}

func (v *liveness) pending(shape, what string) {
	v.find(progressHealed, shape, fmt.Sprintf("all faults ended at %s, but %s", v.healed.At, what))
}

// find says besides what every server is doing: that is what progress waits for.
func (v *liveness) find(rule, shape, what string) {
	evidence := []uint64{v.healed.Seq}
	doing := make([]string, len(v.servers))
	for i, r := range v.servers {
		doing[i] = r.String()
		evidence = append(evidence, r.seq)
	}
	v.Find(rule, shape, outcome.Bug, evidence, "%s: %s", what, strings.Join(doing, ", "))
}
