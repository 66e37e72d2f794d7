package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// The setting settle gives programs more time. A test that expects them to be late would then miss its finding, so the rules
// that it expects keep their usual times.

// The rules that share a time.
var (
	ofDeclarations = []string{"view-converges", "registered-once"}
	ofStalls       = []string{"lock-granted", "leader-elected", "permit-freed", "barrier-opens", "item-processed"}
)

var statementKinds = map[history.FactKind]recorded.PropertyKind{
	factkind.DeclaredEventually: recorded.Eventually,
	factkind.DeclaredWithin:     recorded.Within,
	factkind.AttemptBegan:       recorded.Attempt,
}

func (w *world) expectsRule(rules []string) bool {
	expects := w.scenario.GuestChecks.Expects
	return expects != nil && slices.ContainsFunc(rules, func(rule string) bool { return expects(rule, "") })
}

// expectsProperty reports whether the test expects that a property of the kind is violated. It may name only the property.
func (w *world) expectsProperty(kind recorded.PropertyKind) bool {
	expects := w.scenario.GuestChecks.Expects
	if expects == nil {
		return false
	}
	if set := w.scenario.Properties; set != nil {
		for _, p := range set.OfTree {
			if p.Kind == kind && expects(string(kind), p.Name) {
				return true
			}
		}
	}
	return expects(string(kind), "") || slices.ContainsFunc(w.log.Facts, func(f history.Fact) bool {
		return f.Guest != nil && f.Guest.Statement != nil && statementKinds[f.Kind] == kind && expects(string(kind), f.Guest.Statement.Name)
	})
}
