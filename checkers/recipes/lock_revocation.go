package recipes

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// What a program that uses revocable locks says of them, as operations of a recipe.
const (
	Revoke = "revoke"    // it asks whoever holds the lock to give it up
	Asked  = "asked for" // it holds the lock, and is told that somebody asks for it; with its token
)

// soon is how long it takes at most to tell somebody something, when nothing hinders it.
const soon = time.Second

// Revocation judges that who is asked for a lock is told, and nobody else.
func Revocation() checkers.Checker {
	return checkers.New(revokeChecker, of(revokeChecker), func(e *checkers.Evidence, r *checkers.Result) {
		v := &revocation{Result: r, Evidence: e, faults: intervals(e, func(*history.Fact) bool { return true }), queues: queues(e)}
		for i := range e.Ops {
			switch op := &e.Ops[i]; {
			case op.Kind != history.Recipe:
			case op.Name == Revoke:
				v.revokes = append(v.revokes, op)
			case op.Name == Asked:
				v.asked = append(v.asked, op)
			}
		}
		for _, a := range v.asked {
			v.meant(a)
		}
		for _, h := range e.Holds() {
			v.told(h)
		}
	})
}

type revocation struct {
	*checkers.Result
	*checkers.Evidence
	faults         []interval
	queues         map[string][]*checkers.Ephemeral
	revokes, asked []*history.Op
}

// meant judges that who is told had come when somebody asked.
func (v *revocation) meant(a *history.Op) {
	v.Examined(1)
	node := placed(v.queues[string(a.Path)], a.Token)
	if node != nil && !slices.ContainsFunc(v.revokes, func(r *history.Op) bool {
		return r.Path == a.Path && r.Call < a.Call && node.Created < checkers.End(r)
	}) {
		v.Find(RevokeRule, "who came later is told", outcome.Bug, []uint64{node.Created, a.Call},
			"%s was asked at %s to give up %s, but no client had requested that since its node %s was created",
			checkers.ClientName(a.Client), a.CallAt, a.Path, node.Path)
	}
}

// told judges that a holder does not go on for long when somebody has asked for the lock.
func (v *revocation) told(h *checkers.Hold) {
	for _, r := range v.revokes {
		if string(r.Path) != h.Acquire.Name || r.Status != history.OK || r.Call < h.Acquire.Return || r.Return > h.Until {
			continue
		}
		v.Examined(1)
		v.Threat(AskedFor, 1)
		if v.wasAsked(h) || injected(v.Log).Touches(r.CallAt, r.ReturnAt.Add(soon)) || during(v.faults, r.CallAt-clock.Instant(Patience), r.ReturnAt.Add(soon)) || when(v.Evidence, h.Until) < r.ReturnAt.Add(soon) {
			continue
		}
		v.Find(RevokeRule, "the holder is not told", outcome.Bug, []uint64{h.Acquire.Call, r.Call},
			"%s requested the revocation of %s at %s, but %s, the holder since %s, was not notified",
			checkers.ClientName(r.Client), r.Path, r.CallAt, checkers.ClientName(h.Acquire.Client), h.Acquire.ReturnAt)
	}
}

// wasAsked reports whether a holder was told that somebody asks for the lock.
func (v *revocation) wasAsked(h *checkers.Hold) bool {
	return slices.ContainsFunc(v.asked, func(a *history.Op) bool {
		return a.Client == h.Acquire.Client && h.Acquire.Return < a.Call && a.Token == h.Acquire.Token
	})
}
