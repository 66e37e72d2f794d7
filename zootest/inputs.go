package zootest

import (
	"flag"
	"runtime"
	"slices"
	"testing"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
)

const generateInstead = `Let the hunt draw the inputs. They are then stored in the plan, and shrink with the faults:

	zootest.Hunt(t, world, func(p *zootest.Process) {
		for input := range zoorapid.Planned[int](p) { ... }
	}, zoorapid.Operations(rapid.SliceOfN(rapid.Int(), 1, 20)))

Package zoorapid is github.com/zoobreak/zoobreak/zootest/zoorapid. Without rapid, use zootest.Operations and zootest.Planned.`

// generators are the functions that call a property with random inputs, and what users know them as.
var generators = map[string]string{
	"pgregory.net/rapid.checkTB": "rapid.Check",
	"testing/quick.Check":        "quick.Check",
	"testing/quick.CheckEqual":   "quick.CheckEqual",
}

// refuseLostInputs fails a test whose inputs exist only in this process. Its workers would test other values.
// The entries of a fuzz test's corpus do reach them, because each is a subtest with its own name.
func refuseLostInputs(t *testing.T) {
	t.Helper()
	const why = "cannot reach the program, which runs in other processes"
	if f := flag.Lookup("test.fuzzworker"); f != nil && f.Value.String() == "true" {
		t.Fatalf("zootest: the inputs of go test -fuzz %s. Without -fuzz, those of f.Add and testdata/fuzz do.\n%s\n"+
			"To try new inputs for some time, pass -zoobreak.for=10m.", why, generateInstead)
	}
	lineage, err := gotest.Lineage(t)
	if err != nil {
		warn(t, warnings.MachineLimit, "assertions and cleanups of programs may be missed: "+err.Error())
	}
	here := make([]uintptr, 100)
	stack := here[:runtime.Callers(1, here)]
	for _, test := range lineage {
		stack = slices.Concat(stack, test.Creator())
	}
	generator := generatorIn(stack)
	if generator == "" {
		return
	}
	if len(lineage) > 2 && lineage[1].Failed() { // a subtest for each input would repeat the message a hundred times
		t.SkipNow()
	}
	t.Fatalf("zootest: the inputs of %s %s.\n%s", generator, why, generateInstead)
}

func generatorIn(stack []uintptr) string {
	frames := runtime.CallersFrames(stack)
	for {
		frame, more := frames.Next()
		if name := generators[frame.Function]; name != "" || !more {
			return name
		}
	}
}
