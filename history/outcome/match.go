package outcome

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
)

// Finer separates the parts of a signature. Each part narrows what the parts before it say, so
// "program-stuck: waits in f" is the family of "program-stuck: waits in f; the handshake is not answered".
const Finer = "; "

// Matches reports whether a pattern selects the finding with this rule and signature. A pattern is a rule, a signature, the
// family of a signature, or a rule with one part of a signature: "program-stuck: the handshake is not answered".
// The name of a user's property stands for its signature.
func Matches(pattern, rule, signature string) bool {
	if pattern == rule || inFamily(signature, pattern) {
		return true
	}
	if recorded.IsPropertyRule(rule) && inFamily(signature, rule+": "+pattern) {
		return true
	}
	part, sameRule := strings.CutPrefix(pattern, rule+": ")
	return sameRule && slices.Contains(strings.Split(signature, Finer)[1:], part) || rule == busyLoop && pattern == stuck
}

// inFamily reports whether a signature is the same as another, or finer.
func inFamily(signature, family string) bool {
	return signature == family || strings.HasPrefix(signature, family+Finer) || wasStuck(signature, family)
}

// Earlier releases reported a busy loop under the rule stuck.
const (
	busyLoop = "busy-loop"
	stuck    = "stuck"
)

// wasStuck reports whether old is what an earlier release would have called a busy loop. The line that it named was often not
// the loop's, so only the kind of message counts.
func wasStuck(signature, old string) bool {
	return strings.HasPrefix(signature, busyLoop+": ") && strings.HasPrefix(old, stuck+": guest: ") &&
		slices.ContainsFunc([]string{"spins without blocking", "calls at the single instant", "kept waking each other"}, func(s string) bool { return strings.Contains(old, s) })
}
