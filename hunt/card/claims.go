package card

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/contract"
	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/checkers/witness"
)

// claim is a guarantee that a check judges.
type claim struct {
	rule, checker, threat string
	severity              checkers.Severity
}

// What threatens the invariants of servers, as their monitor counts it.
const (
	watched       = "invariants"
	epochChanged  = "epoch changed"
	configChanged = "configuration changed"
	ofConfig      = "config-agreement"
)

// sessionLost is the precondition of the lock rules. On a service without sessions it is checkers.LeaseExpired.
const sessionLost = "session lost while held"

// claims are the guarantees that are known by name, in the order in which they are shown.
var claims = known()

func known() (all []claim) {
	for _, r := range slices.Concat(checkers.Rules(), progress.Rules(), contract.Rules(), recipes.Rules(), linear.Rules(), witness.Rules(), programs.Rules()) {
		all = append(all, claim{r.ID, r.Checker, r.Threat, r.Severity})
	}
	for _, c := range all { // other checkers apply these rules of the witness to raw clients
		if checker := map[string]string{witness.Timely: "freshness", witness.IdleRemoved: "containers"}[c.rule]; checker != "" {
			all = append(all, claim{c.rule, checker, c.threat, c.severity})
		}
	}
	for _, x := range invariants.All() {
		threat := epochChanged
		if x.Name == ofConfig {
			threat = configChanged
		}
		all = append(all, claim{x.Name, watched, threat, checkers.Safety})
	}
	return all
}

// judges are the checks whose guarantees are known.
var judges = func() map[string]bool {
	all := map[string]bool{}
	for _, c := range claims {
		all[c.checker] = true
	}
	return all
}()

// Judges reports whether the guarantees of a check are known by name.
func Judges(check string) bool { return judges[check] }

// Claims reports whether a rule is one of those.
func Claims(rule string) bool { return claimOf(rule).rule != "" }

// Threat says what endangers a rule; of somebody else's rule, nothing.
func Threat(rule string) string { return claimOf(rule).threat }

// Severity says what it costs if a rule is broken; of somebody else's rule, nothing.
func Severity(rule string) string { return string(claimOf(rule).severity) }

func claimOf(rule string) claim {
	if i := slices.IndexFunc(claims, func(c claim) bool { return c.rule == rule }); i >= 0 {
		return claims[i]
	}
	return claim{}
}
