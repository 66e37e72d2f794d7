package judge

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// No lock without fencing survives a pause of its holder. So a test that has not asked for pauses only gets a note of an overlap
// that has done no harm, and that needs a pause.

var pausedHolder = row{name: "paused-holder", when: "only because the run had paused a holder"}

// IsBareOverlap reports whether a finding is the limitation that two hold at once. A lost update is a finding of another rule.
func IsBareOverlap(f outcome.Finding) bool {
	return f.Class == outcome.Limitation && strings.HasPrefix(f.Signature, f.Rule+": overlap ")
}

// NotePausedOverlaps makes notes of the bare overlaps of a run, whose plan has passed without its pauses.
func NotePausedOverlaps(out *outcome.Outcome) {
	for _, f := range slices.DeleteFunc(out.Findings(), func(f outcome.Finding) bool { return !IsBareOverlap(f) }) {
		w := history.Warning{
			Kind: warnings.Excused, Rule: f.Rule, Subject: f.Signature,
			Message: "a holder that was paused for longer than its session went on beside the next, and no update was lost: " + f.Message,
			Remedy:  "pass a fencing token to what the lock protects; with=pauses makes this a finding, with a plan",
		}
		pausedHolder.takeBack(out, func(e recorded.Entry) bool { return e.Ruling == recorded.Stands && e.Signature == f.Signature })
		for i := range out.Ledger {
			if e := &out.Ledger[i]; e.Excuse.Name == pausedHolder.name && e.Signature == f.Signature {
				e.Ruling, e.Warning = recorded.Doubted, string(w.Kind)
			}
		}
		out.Warn(w)
	}
}
