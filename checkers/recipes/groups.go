package recipes

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// The checkers of groups, and their rules.
const (
	viewsChecker = "recipe-views"

	PastRule    = "GROUP-past"
	SettledRule = "GROUP-settled"
)

var groupRules = slices.Concat(viewRules, cacheRules, partRules, meetingRules)

var viewRules = []checkers.Rule{
	{ID: PastRule, Checker: viewsChecker, Quote: "A view of a group shows its members at one moment, and a client's views never go back in time.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileHeld},
	{ID: SettledRule, Checker: viewsChecker, Quote: "Some time after the last fault, every view contains all members and none that left or crashed.", Class: outcome.Bug, Severity: checkers.Progress, Threat: LostWhileHeld},
}

func ofGroups() []checkers.Checker {
	return []checkers.Checker{Views(), Caches(), Parts(nil, 0), Meetings()}
}

// Views judges what clients see of a group: operations "see" of a recipe, whose text is the names
// of the members, which are those of the clients. Members are the owners of the ephemeral nodes
// below the group's path.
func Views() checkers.Checker {
	return checkers.New(viewsChecker, of(viewsChecker), func(e *checkers.Evidence, r *checkers.Result) {
		v := &views{r, e, e.Ephemerals(), map[line]*history.Op{}, map[int]*history.Op{}}
		for _, h := range e.Holds() {
			r.Threat(LostWhileHeld, len(e.Lost(h.Acquire.Client, h.Acquire.Return, h.Until)))
		}
		for i := range e.Ops {
			switch op := &e.Ops[i]; {
			case op.Kind != history.Recipe || op.Status != history.OK:
			case op.Name == "see":
				v.past(op)
				v.last[line{op.Client, op.Process}], v.latest[op.Client] = op, op
			case op.Name == "members":
				v.past(op)
				v.fresh(op)
			}
		}
		v.settled()
		v.blind()
	})
}

// unsettled is for how long after a change not everybody may have heard of it, though nothing
// hinders it.
const unsettled = 3 * time.Second

// line is one observer: what it is told, it is told one thing after the other.
type line struct{ client, process int }

type views struct {
	*checkers.Result
	*checkers.Evidence
	nodes  []*checkers.Ephemeral
	last   map[line]*history.Op // by each observer
	latest map[int]*history.Op  // by each client
}

// past judges that a view is a state which the group had when it says, and a later one than the
// one before.
func (v *views) past(op *history.Op) {
	if op.Zxid == 0 {
		return // it does not say when
	}
	v.Examined(1)
	if before := v.last[line{op.Client, op.Process}]; before != nil && before.Zxid >= op.Zxid {
		v.Find(PastRule, "an older view", outcome.Bug, []uint64{before.Call, op.Call},
			"%s saw %s as of zxid %s, and later as of the older zxid %s", checkers.ClientName(op.Client), op.Path, before.Zxid, op.Zxid)
	}
	if len(v.Facts) == 0 {
		return // who was there only the servers can tell
	}
	if were := v.members(op.Path, op.Zxid); !slices.Equal(were, op.Names()) {
		v.Find(PastRule, "a view that never was", outcome.Bug, []uint64{op.Call},
			"%s saw the members [%s] in %s at zxid %s, but they were %v", checkers.ClientName(op.Client), op.Text, op.Path, op.Zxid, were)
	}
}

// fresh checks that a list of the current members is no older than any join that had returned.
func (v *views) fresh(op *history.Op) {
	for _, h := range v.Holds() {
		if join := h.Acquire; join.Return < op.Call && join.Token > int64(op.Zxid) {
			v.Find(PastRule, "a stale list", outcome.Bug, []uint64{join.Call, op.Call},
				"%s asked for the members of %s at %s and got those of zxid %s, but %s had already joined at a later zxid", checkers.ClientName(op.Client), op.Path, op.CallAt, op.Zxid, checkers.ClientName(join.Client))
		}
	}
}

// members returns who was in a group after a change of the service.
func (v *views) members(group wire.Path, at wire.Zxid) (names []string) {
	for _, n := range v.nodes {
		if strings.HasPrefix(n.Path, string(group)+"/") && n.ThereAt(at) {
			client, _ := v.Owner(n.Session)
			names = append(names, nameOf(client))
		}
	}
	sorting.Values(names)
	return slices.Compact(names)
}

func nameOf(client int) string { return string(rune('A' + client - 1)) }

// settled judges that in the end everybody sees those who believe that they are members, and
// nobody else.
func (v *views) settled() {
	healed, end := calm(v.Evidence)
	for _, client := range sorting.Keys(v.latest) {
		op := v.latest[client]
		if _, died := v.Died.After(client, op.Call); died || healed == 0 || end.Sub(healed) < Patience {
			continue
		}
		members, moves := v.believers(string(op.Path), end)
		if moves {
			continue
		}
		v.Examined(1)
		if seen := op.Names(); !slices.Equal(seen, members) {
			v.Find(SettledRule, "not who is there", outcome.Bug, []uint64{op.Call},
				"%s after the last fault, %s sees the members %v in %s, but the clients that consider themselves members are %v", end.Sub(healed), checkers.ClientName(client), seen, op.Path, members)
		}
	}
}

// blind finds a member that has never seen a view. In a history that was recorded in detail, each watches from its first join on.
func (v *views) blind() {
	healed, end := calm(v.Evidence)
	if healed == 0 || !inDetail(v.Log) {
		return
	}
	for _, h := range v.Holds() {
		join := h.Acquire
		seen := func(op history.Op) bool {
			return op.Kind == history.Recipe && op.Name == "see" && op.Client == join.Client
		}
		if end.Sub(max(healed, join.CallAt)) >= Patience && !died(v.Evidence, join) && !slices.ContainsFunc(v.Ops, seen) {
			v.Examined(1)
			v.Find(SettledRule, "no view", outcome.Bug, []uint64{join.Call}, "%s has watched %s since %s, and has never seen its members", checkers.ClientName(join.Client), join.Name, join.CallAt)
			return
		}
	}
}

// believers are the clients that believe at the end to be members of a group; moves says that
// this has changed a short time ago.
func (v *views) believers(group string, end clock.Instant) (names []string, moves bool) {
	for i := range v.Ops {
		if op := &v.Ops[i]; op.Name == group && (op.Status == history.Pending && !died(v.Evidence, op) || end.Sub(op.ReturnAt) < unsettled) {
			return nil, true
		}
	}
	for _, h := range v.Holds() {
		if h.Acquire.Name == group && h.Until == checkers.Endless {
			names = append(names, nameOf(h.Acquire.Client))
		}
	}
	sorting.Values(names)
	return slices.Compact(names), false
}
