package recipes

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Permits judges a semaphore with a number of permits.
func Permits(max int) checkers.Checker {
	return checkers.New(permitsChecker, of(permitsChecker), func(e *checkers.Evidence, r *checkers.Result) {
		beliefs(e, r, func(earlier []*checkers.Hold, h *checkers.Hold) {
			if len(earlier) >= max {
				proof := []uint64{h.Acquire.Call}
				for _, o := range earlier {
					proof = append(proof, o.Acquire.Call)
				}
				r.Find(PermitsRule, "too many permits", outcome.Bug, proof, "%[1]s acquired a permit of %[3]s at %[2]s, but %[4]d other running clients held one and there are only %[5]d",
					checkers.ClientName(h.Acquire.Client), h.Acquire.ReturnAt, h.Acquire.Name, len(earlier), max)
			}
		})
		visitors(e, r, max)
	})
}

// room is how the directories end in which those are who entered with a permit.
const room = "-room"

// visitors counts who is in each room, from zxid to zxid.
func visitors(e *checkers.Evidence, r *checkers.Result, max int) {
	inside := map[string][]*checkers.Ephemeral{}
	for _, n := range e.Ephemerals() { // in the order in which they entered
		at := n.Path[:strings.LastIndexByte(n.Path, '/')]
		if !strings.HasSuffix(at, room) {
			continue
		}
		r.Examined(1)
		inside[at] = append(slices.DeleteFunc(inside[at], func(o *checkers.Ephemeral) bool { return !o.ThereAt(n.Zxid) }), n)
		switch in := inside[at]; {
		case len(in) == max:
			r.Threat(RoomFull, 1)
		case len(in) > max:
			r.Find(RoomRule, "too many in the room", outcome.Bug, []uint64{in[0].Created, n.Created},
				"%s (session %s) makes %d users of %s at zxid %s, but there are only %d permits", n.Path, n.Session, len(in), at, n.Zxid, max)
		}
	}
}
