package shrink_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
)

func TestShrinkQuicklyRemovesLargeBlocksFirst(t *testing.T) {
	p := scenarios.Servers().Draw(1)
	op := p.Ops[0]
	p.Ops = nil
	for i := range 400 {
		op.Client, op.At = 1+i/200, clock.Span(time.Second+time.Duration(i%200)*10*time.Millisecond)
		p.Ops = append(p.Ops, op)
	}
	has := func(c *scenarios.Plan, want workloads.Op) bool {
		return slices.ContainsFunc(c.Ops, func(op workloads.Op) bool { return op.Client == want.Client && op.At == want.At })
	}
	small, _ := quickly(p, func(c *scenarios.Plan) bool { return has(c, p.Ops[130]) && has(c, p.Ops[332]) }, 12)
	require.LessOrEqual(t, len(small.Ops), 30)
}
