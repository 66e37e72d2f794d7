package transactions

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Rule forbids one kind of anomaly.
type Rule struct {
	checkers.Rule
	ForbiddenFrom isolation.Level // the weakest level that has the rule
	RealTime      bool            // it is a cycle, which the strict level also forbids with edges of real time
}

func newRule(kind isolation.Kind, id, quote string) Rule {
	r := checkers.Rule{ID: id, Checker: opname.Isolation, Quote: quote, Class: outcome.Bug, Severity: checkers.Safety, Threat: opname.Overlapping}
	return Rule{r, isolation.Type{Kind: kind}.ForbiddenFrom(), slices.Contains(isolation.Types(), isolation.Type{Kind: kind, RealTime: true})}
}

var quotes = [...]struct{ id, quote string }{
	isolation.Unwritten:         {"unwritten-value", "A read has only values that were appended to its key."},
	isolation.Duplicate:         {"duplicate-value", "A value that was appended once is in its list at most once."},
	isolation.G1a:               {"G1a", "No transaction reads what an aborted one has written."},
	isolation.IncompatibleOrder: {"incompatible-order", "The appends to a key have one order, and every read is a prefix of it."},
	isolation.Internal:          {"internal", "A read shows the earlier appends of its transaction and, above read committed, agrees with its earlier reads."},
	isolation.G0:                {"G0", "Transactions write in the same order on all keys."},
	isolation.G1b:               {"G1b", "No transaction reads a state that another one went on to change before its commit."},
	isolation.G1c:               {"G1c", "No transaction depends on itself through what others have read or overwritten."},
	isolation.LostUpdate:        {"lost-update", "Of two transactions that read the same version of a key and then write it, at most one commits."},
	isolation.GSingle:           {"G-single", "A transaction sees all writes of the transactions that it depends on."},
	isolation.GNonadjacent:      {"G-nonadjacent", "All snapshots are prefixes of one order of commits."},
	isolation.G2Item:            {"G2-item", "Transactions that miss each other's writes still fit one serial order."},
}

func ruleOf(kind isolation.Kind) Rule {
	if kind == isolation.NonRepeatableRead {
		kind = isolation.Internal
	}
	return newRule(kind, quotes[kind].id, quotes[kind].quote)
}

// lostRule is no anomaly of Adya's: below the strict level, a transaction may always be ordered after all reads.
var lostRule = newRule(isolation.Unwritten, "lost-append", "The final read of a key has every append that was committed before it.")

const lostShape = "missing after the faults"

// Signatures lists those that a run can have, the most basic first: wrong and lost values, and then the anomalies by the
// weakest level that forbids them. The cause of an earlier one usually gives later ones too.
func Signatures() (all []string) {
	types := isolation.Types()
	// Even read uncommitted forbids dirty writes, and they also break a transaction's view of its own appends.
	types[isolation.Internal], types[isolation.G0] = types[isolation.G0], types[isolation.Internal]
	for _, t := range types {
		if t.Kind == isolation.IncompatibleOrder {
			all = append(all, lostRule.ID+": "+lostShape)
		}
		all = append(all, ruleOf(t.Kind).ID+": "+shapeOf(t))
	}
	return all
}

// Rules lists the rules.
func Rules() (all []Rule) {
	for kind := range quotes {
		if quotes[kind].id != "" {
			all = append(all, ruleOf(isolation.Kind(kind)))
		}
	}
	return append(all, lostRule)
}
