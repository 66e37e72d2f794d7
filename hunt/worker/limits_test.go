package worker

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// spinning is a scenario without guests whose runs never end.
func spinning() *scenarios.Scenario {
	s := scenarios.Servers()
	s.Fix = func(*scenarios.Plan) { spin() }
	return s
}

var spins int

//go:noinline
func spin() {
	for {
		spins++
	}
}

func TestARunThatExceedsItsProcessorTimeHasHung(t *testing.T) {
	t.Parallel()
	p, _ := fakePool(t, 1)
	p.CPULimit = 100 * time.Millisecond
	f := mustRun(t, p, trial.New("spin", trial.Source{}, 0)).Findings()[0]
	require.Equal(t, "worker-hung", f.Rule)
	require.Regexp(t, `hung: it had used 100ms of processor time or 3 GiB of memory, in worker.spin \(limits_test.go:\d+\)$`, f.Message)
	p.CPULimit = time.Minute
	require.Empty(t, mustRun(t, p, trial.New("servers", trial.Source{Seed: scenarios.Seed{Root: 1}}, 0)).Findings())
}

func TestTheCulpritOfARepeatedPanicIsWhereItBegan(t *testing.T) {
	t.Parallel()
	require.Equal(t, "node.(*Node).step (node.go:254)", culprit(`panic: index out of range [recovered, repanicked]

goroutine 1 [running]:
example.org/m/scenarios.(*world).phase.func1()
	/src/scenarios/run.go:120 +0x85
panic({0x1, 0x2})
	/go/src/runtime/panic.go:860 +0x13a
example.org/m/node.(*Node).step(...)
	/my src/node/node.go:254
main.main()
	/src/main.go:3 +0x1

goroutine 2 [select]:
panic({0x1, 0x2})
	/go/src/runtime/panic.go:860 +0x13a
`))
	require.Empty(t, culprit("out of luck"))
}
