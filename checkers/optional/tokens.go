package optional

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// TokensRule is the rule of Tokens.
var TokensRule = checkers.Rule{
	ID: "tokens-rise", Checker: "tokens", Class: outcome.Bug, Severity: checkers.Safety, Threat: "fault before healing",
	Quote: "A grant of a lock has a higher fencing token than every grant that came before it was requested.",
}

// Tokens checks that the fencing tokens of exclusive holders rise.
// One client may get its token again, as with a reentrant lock or a session that it kept.
func Tokens() Checker {
	return Checker{Checker: checkers.New(TokensRule.Checker, []checkers.Rule{TokensRule}, func(e *checkers.Evidence, r *checkers.Result) {
		var grants []*history.Op
		permits := held.PermitsOf(e.Log)
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind == history.Acquire && op.Status == history.OK && op.Token != 0 && permits.Exclusive(op) {
				grants = append(grants, op)
			}
		}
		sorting.Stable(grants, func(a, b *history.Op) int { return cmp.Compare(held.Requested(a), held.Requested(b)) })
		r.Examined(len(grants))
		r.Threat(TokensRule.Threat, len(e.FaultSpans()))
		checkTokens(r, grants)
	})}
}

func checkTokens(r *checkers.Result, byCall []*history.Op) {
	byReturn := slices.SortedFunc(slices.Values(byCall), func(a, b *history.Op) int { return cmp.Compare(a.Return, b.Return) })
	highest := map[string]*history.Op{} // by lock, among the grants that have returned
	for _, g := range byCall {
		for ; len(byReturn) > 0 && byReturn[0].Return < held.Requested(g); byReturn = byReturn[1:] {
			if earlier := byReturn[0]; highest[earlier.Name] == nil || earlier.Token > highest[earlier.Name].Token {
				highest[earlier.Name] = earlier
			}
		}
		top := highest[g.Name]
		if top == nil || g.Token > top.Token || g.Token == top.Token && g.Client == top.Client {
			continue
		}
		r.Find(TokensRule.ID, "a later grant has no higher token", outcome.Bug, []uint64{top.Call, g.Call},
			"%s acquired %s with token %d at %s, though %s had got token %d at %s",
			r.HostName(g.Client), g.Name, g.Token, g.ReturnAt, r.HostName(top.Client), top.Token, top.ReturnAt)
	}
}
