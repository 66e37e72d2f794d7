package zootest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// pass says how far a result without failures reaches.
func (h *goTest) pass(r *regression.Result) {
	h.t.Helper()
	s := r.Seeds.Summary
	h.warnIfUndeclared(s)
	if r.FaultsOff {
		h.warn(regression.Warning(warnings.FaultsOff, "", "-zoobreak.no-faults is set, so no fault was injected and no saved plan was run"))
	}
	p := r.Pass()
	h.warn(p.Warnings...)
	for _, w := range p.Warnings {
		if w.Kind == warnings.AcceptanceUnused {
			h.annotate("warning", "zootest: unused acceptance", w.Subject+" was never violated here")
		}
	}
	text := h.early + p.Headline + "\n" + strings.Join(slices.Concat(p.Lines, h.describeWay(), h.notShared()), "\n")
	if h.failsWithoutVerdict() {
		return
	}
	ending := codeCoverage(s.Code)
	if h.settings.Verbose {
		text += knownDefects(s) + describeCanary(s)
		ending += h.writeOverview(r, p)
		counts, _ := json.Marshal(s.PatternFaults) // it has only names and numbers
		h.attributes(map[string]string{"pattern_faults": string(counts)})
	}
	h.t.Log(text + ending)
	h.attributes(map[string]string{"runs": fmt.Sprint(s.Runs), "tier": h.scenario.Tier()})
}

// warnIfUndeclared is needed because go test hides the log of a pass, which says the same. A program that has captured the test
// can make assertions, which count as a property does.
func (h *goTest) warnIfUndeclared(s hunt.Summary) {
	if declared.Nothing(s.Recipes) && len(h.judges) == 0 && !h.reachesTest {
		const text = "%s The test's assertions and the checks that are always on, such as for panics and hangs, did apply."
		h.warn(regression.Warning(warnings.NothingDeclared, "", text, declared.Counts(s.Recipes)))
	}
}

func describeCanary(s hunt.Summary) string {
	if s.Canary == nil {
		return ""
	}
	return printable.Sprintf("\nCanary: %v.", s.Canary)
}
