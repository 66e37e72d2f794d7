package hunt

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

func TestTwoPlansShareTheTimeBeforeTheirFirstDifference(t *testing.T) {
	const second = clock.Span(time.Second)
	plan := scenarios.Servers().Draw(1)
	plan.Duration = 10 * second
	plan.Faults = []fault.Clause{{Kind: fault.Kill, Who: fault.Server(1), At: 2 * second}, {Kind: fault.Kill, Who: fault.Server(2), At: 5 * second}}
	plan.Ops = []workloads.Op{{Client: 1, At: 7 * second}, {Client: 2, At: 3 * second}}
	for seconds, change := range map[time.Duration]func(*scenarios.Plan){
		10: func(*scenarios.Plan) {},
		8:  func(p *scenarios.Plan) { p.Duration = 8 * second },
		7:  func(p *scenarios.Plan) { p.Ops = p.Ops[1:] },
		5:  func(p *scenarios.Plan) { p.Faults[1].For = second },
		2:  func(p *scenarios.Plan) { p.Faults = p.Faults[1:] },
		1:  func(p *scenarios.Plan) { p.Faults[1].At = second },
		0:  func(p *scenarios.Plan) { p.Idle = []int{1} },
	} {
		other := *plan
		other.Faults = slices.Clone(plan.Faults)
		change(&other)
		assert.Equal(t, seconds*time.Second, sharedTime(plan, &other))
	}
}
