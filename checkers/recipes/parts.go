package recipes

import (
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// The checker of sets that are divided among members, and its rules.
const (
	partsChecker = "recipe-parts"

	OwnedRule = "PARTS-owned"
	MovesRule = "PARTS-stable"
)

var partRules = []checkers.Rule{
	{ID: OwnedRule, Checker: partsChecker, Quote: "Some time after the last membership change, each partition has an owner.", Class: outcome.Bug, Severity: checkers.Progress, Threat: MembersChanged},
	{ID: MovesRule, Checker: partsChecker, Quote: "No partition is handed over until the membership has been stable for a while, so a brief absence moves nothing.", Class: outcome.Bug, Severity: checkers.Progress, Threat: MembersChanged},
}

// Parts judges how a set is divided. Members hold a name below DIR/members, and parts below DIR, as
// a lock is held; they read who is there in DIR/members, and say when they hand over a part though they stay
// (operation "hand over" of a recipe). Settle is for how long the members must have been the same.
func Parts(parts []string, settle time.Duration) checkers.Checker {
	return checkers.New(partsChecker, of(partsChecker), func(e *checkers.Evidence, r *checkers.Result) {
		p := &division{r, e, delusions(e)}
		for _, h := range e.Holds() {
			if dir, _, member := strings.Cut(h.Acquire.Name, "/members/"); member {
				p.owned(dir, parts)
				break
			}
		}
		for i := range e.Ops {
			if op := &e.Ops[i]; op.Kind == history.Recipe && op.Name == "hand over" {
				p.stable(op, settle)
			}
		}
	})
}

type division struct {
	*checkers.Result
	*checkers.Evidence
	deluded []interval
}

// owned judges that in the end no part is left alone.
func (p *division) owned(dir string, parts []string) {
	healed, end := calm(p.Evidence)
	changed := healed
	for i := range p.Facts {
		if f := &p.Facts[i]; (f.Kind == history.NodeCreated || f.Kind == history.NodeDeleted) && strings.HasPrefix(string(f.Path), dir+"/members/") {
			p.Threat(MembersChanged, 1)
			changed = max(changed, f.At)
		}
	}
	held, members := map[string]bool{}, []uint64{}
	for _, h := range p.Holds() {
		if h.Until == checkers.Endless {
			held[h.Acquire.Name] = true
			if strings.HasPrefix(h.Acquire.Name, dir+"/members/") {
				members = append(members, h.Acquire.Call)
			}
		}
	}
	if healed == 0 || len(members) == 0 || end.Sub(changed) < unsettled {
		return
	}
	for _, part := range parts {
		p.Examined(1)
		if !held[dir+"/"+part] {
			p.Find(OwnedRule, "a part that nobody has", outcome.Bug, members, "%s after the last membership change, %s/%s has no owner, although there are %d members", end.Sub(changed), dir, part, len(members))
		}
	}
	p.fair(dir, len(parts), end)
}

// fair checks that in the end no member has more than its share. Only histories that were recorded in detail are judged.
func (p *division) fair(dir string, parts int, end clock.Instant) {
	members, held := 0, map[int][]uint64{}
	for _, h := range p.Holds() {
		switch a := h.Acquire; {
		case h.Until != checkers.Endless:
		case !strings.HasPrefix(a.Name, dir+"/members/"):
			held[a.Client] = append(held[a.Client], a.Call)
		case end.Sub(a.CallAt) >= unsettled: // a later one may not have its node yet
			members++
		}
	}
	if members == 0 || !inDetail(p.Log) {
		return
	}
	for _, client := range sorting.Keys(held) {
		if share := (parts + members - 1) / members; len(held[client]) > share {
			p.Find(OwnedRule, "more than a fair share", outcome.Bug, held[client], "%s has %d of the %d parts of %s in the end, although there are %d members", checkers.ClientName(client), len(held[client]), parts, dir, members)
		}
	}
}

// stable judges that somebody had known the same members for a while before it handed over a part.
func (p *division) stable(op *history.Op, settle time.Duration) {
	p.Examined(1)
	since := p.known(op)
	for _, d := range p.deluded {
		if d.from <= op.CallAt && since <= d.to {
			return // its clock was wrong
		}
	}
	if op.CallAt.Sub(since) < settle {
		p.Find(MovesRule, "a part moves at once", outcome.Bug, []uint64{op.Call}, "%s handed over %s only %s after it saw the membership change",
			checkers.ClientName(op.Client), op.Path, op.CallAt.Sub(since))
	}
}

// known returns since when a client had read the same names of members.
func (p *division) known(by *history.Op) (since clock.Instant) {
	names := ""
	for i := range p.Ops {
		op := &p.Ops[i]
		if op.Call > by.Call {
			break
		}
		reads := op.Kind == history.Call && strings.HasPrefix(op.Name, "children") && op.Status == history.OK
		if reads && op.Client == by.Client && op.Return < by.Call && string(op.Path) == string(by.Path.Parent())+"/members" && op.Text != names {
			names, since = op.Text, op.ReturnAt
		}
	}
	return since
}
