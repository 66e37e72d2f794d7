package plots

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// claim is a process's belief that it holds a lock, or leads an election.
type claim struct {
	who  source
	kind kind
	name string
}

// claimChange begins or ends a claim. Without a name it ends all that the process has of the kind.
type claimChange struct {
	claim
	pos    uint64
	at     clock.Instant
	begins bool
}

// beliefs shows each claim from the grant until the process gives it up, hears of its loss, or stops.
func (b *builder) beliefs(log *history.Log) {
	changes := append(lockChanges(log.Ops), declaredChanges(log.Facts)...)
	slices.SortStableFunc(changes, func(x, y claimChange) int { return cmp.Compare(x.pos, y.pos) })
	var open []claimChange
	for _, c := range changes {
		if c.begins {
			if !slices.ContainsFunc(open, func(o claimChange) bool { return o.claim == c.claim }) {
				open = append(open, c)
			}
			continue
		}
		open = slices.DeleteFunc(open, func(o claimChange) bool {
			ends := o.who == c.who && o.kind == c.kind && (c.name == "" || o.name == c.name)
			if ends {
				b.addNamed(o.kind, o.who, o.at, c.at, o.name)
			}
			return ends
		})
	}
	for _, o := range open {
		b.addNamed(o.kind, o.who, o.at, b.end, o.name)
	}
}

func lockChanges(ops []history.Op) (all []claimChange) {
	for i := range ops {
		op := &ops[i]
		lock := claim{sourceOf(op.Client), belief, op.Name}
		switch {
		case op.Kind == history.Acquire && op.Status == history.OK:
			all = append(all, claimChange{lock, op.Return, op.ReturnAt, true})
		case op.Kind == history.Release || op.Kind == history.Lost:
			all = append(all, claimChange{lock, op.Call, op.CallAt, false})
		}
	}
	return all
}

func declaredChanges(facts []history.Fact) (all []claimChange) {
	for i := range facts {
		f := &facts[i]
		change := func(k kind) {
			c := claim{sourceOf(f.Client), k, string(f.Path)}
			all = append(all, claimChange{c, f.Seq, f.At, f.Kind == history.DeclaredLeader})
		}
		switch f.Kind {
		case history.DeclaredLeader, history.DeclaredNotLeader, history.Retracted, history.Returned:
			change(elected)
		case history.ClientStopped, history.Stopped:
			change(elected)
			change(belief)
		}
	}
	return all
}
