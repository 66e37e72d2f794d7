package zootest

import (
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// runningFlag stands for a package variable of the user's module.
type runningFlag struct{ atomic.Bool }

func (f *runningFlag) Reset() { f.Store(false) }

func (f *runningFlag) Changes() outcome.Memory {
	if f.Load() {
		return outcome.Memory{Variables: []string{"node.running"}}
	}
	return outcome.Memory{}
}

func TestAVariableThatADeferRestoresHasChanged(t *testing.T) {
	var running runningFlag
	s := scenario("flag", World{Servers: 1, Clients: 1}.orDefault(), func(p *Process) {
		running.Store(true)
		defer running.Store(false)
		idles(p)
	})
	s.GoMemory = &running
	plan := s.Draw(1)
	plan.Faults = nil
	out, _ := scenarios.Run(s, plan, scenarios.Options{})
	require.Equal(t, []string{"node.running"}, out.Memory.Variables)
}
