package checkers

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// CoreLiveness judges that after the last CoreHealed fact a write of the client probe succeeds, and
// that at the end a server leads and the core, which the fact names, has the write. Whoever is not
// in the core owes nothing.
func CoreLiveness(probe int) Checker {
	return builtIn(coreChecker, func(e *Evidence, r *Result) {
		healed := last(e, history.CoreHealed)
		if healed == nil {
			return
		}
		ids, _ := healed.Members()
		v := &core{liveness: liveness{Result: r, healed: healed, servers: replay(e.Facts, ignore)}}
		for _, s := range v.servers {
			if slices.Contains(ids, s.id) {
				v.members = append(v.members, s)
			}
		}
		v.countWrites(e, probe)
		r.Threat(brokenToTheEnd, len(v.servers)-len(v.members))
		r.Examined(len(v.members) + v.called)
		v.judge()
	})
}

type core struct {
	liveness
	members []*replica
}

// judge reports the first thing that is wrong: the later ones follow from it. A write that succeeds
// proves that somebody leads; who that is, is up to them.
func (v *core) judge() {
	out := slices.IndexFunc(v.members, func(r *replica) bool { return !r.takesPart() || r.at.zxid < v.first })
	switch {
	case v.succeeded == 0 && !slices.ContainsFunc(v.members, (*replica).takesPart):
		v.pending("no-leader", "none of them has a leader at the end")
	case v.succeeded == 0:
		v.pending("no-write-committed", fmt.Sprintf("none of the %d writes that the probe called since then succeeded", v.called))
	case out >= 0:
		v.pending("server-left-out", fmt.Sprintf("server %d is neither leading nor following at the end, or lacks the write with zxid %s", v.members[out].id, v.first))
	}
}

// takesPart reports whether a server leads or follows, and has a tree.
func (r *replica) takesPart() bool {
	return r.loaded && (r.role == history.Leading || r.role == history.Following)
}

func (v *core) pending(shape, what string) {
	v.find(progressCore, shape, fmt.Sprintf("no fault affected servers %s after %s, but %s", v.healed.Note, v.healed.At, what))
}
