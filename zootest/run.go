package zootest

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
)

// Run calls a test that hunts, and makes it run one plan instead of its seeds and saved plans: a regression test that needs
// no file. The plan is JSON or a zb1: line; zoobreak shrink --test writes such a test. If the plan belongs to a subtest, the
// other subtests that hunt are skipped.
func Run(t *testing.T, plan string, test func(*testing.T)) {
	t.Helper()
	r, err := hunt.ParseRepro([]byte(strings.TrimSpace(plan)))
	if err != nil {
		t.Fatalf("zootest: Run: %v", err)
	}
	function, _, _ := strings.Cut(r.Plan.Scenario, "/")
	r.Plan.Scenario = t.Name() + strings.TrimPrefix(r.Plan.Scenario, function)
	x := &inline{repro: r}
	inlines.Store(t.Name(), x)
	t.Cleanup(func() {
		if inlines.Delete(t.Name()); !x.ran.Load() && !t.Failed() && !t.Skipped() {
			t.Errorf("zootest: Run: the plan was not run: there is no test %s that hunts", r.Plan.Scenario)
		}
	})
	test(t)
}

// inline is a plan that was given to Run.
type inline struct {
	repro *hunt.Repro
	ran   atomic.Bool
}

// inlines are those of the calls that are under way, by the name of their test.
var inlines sync.Map

// inlineFor returns the plan of the Run within which a test is, or nil.
func inlineFor(test string) *inline {
	for end := len(test); end > 0; end = strings.LastIndex(test[:end], "/") {
		if x, ok := inlines.Load(test[:end]); ok {
			return x.(*inline)
		}
	}
	return nil
}

func (h *goTest) runInline(ctx context.Context, x *inline) {
	h.t.Helper()
	if x.repro.Plan.Scenario != h.t.Name() {
		h.t.Skipf("zootest: the plan belongs to %s", x.repro.Plan.Scenario)
	}
	x.ran.Store(true)
	switch {
	case x.repro.NeedsTierB() && !h.scenario.Exact():
		h.refuse(h.planNotRun(inlineName))
	case *breakFlag != "":
		h.stopBefore(*breakFlag)
	default:
		h.tellAlone(h.test.Examine(ctx, inlineName, x.repro, neighbors.Always))
	}
}

// inlineName stands for such a plan where others have a file.
const inlineName = "the plan in the test"
