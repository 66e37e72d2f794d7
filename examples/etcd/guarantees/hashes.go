package guarantees

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Hashes checks that members agree on the hash of the same span of revisions.
func Hashes() checkers.Checker {
	rule := checkers.Rule{
		ID: "etcd-hashes", Checker: "etcd-hashes", Class: outcome.Bug, Severity: checkers.Safety, Threat: memberStopped,
		Quote: "Members that have compacted at the same revision have the same hash of their keys at any later revision.",
	}
	return checker(rule, func(calls []call, r *checkers.Result) {
		type span struct{ from, to int64 }
		first := map[span]call{}
		for _, c := range calls {
			if !c.ok() {
				continue
			}
			s := span{c.out.Compacted, c.out.Revision}
			other, seen := first[s]
			if !seen {
				first[s] = c
				continue
			}
			r.Examined(1)
			if other.out.Hash != c.out.Hash {
				r.Find(rule.ID, "hashes differ", outcome.Bug, []uint64{other.Call, c.Call},
					"at revision %d, %s has the hash %d and %s has %d", s.to, other.in.Member, other.out.Hash, c.in.Member, c.out.Hash)
			}
		}
	}, Hash)
}
