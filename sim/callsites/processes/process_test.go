package processes

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// countingRuntime counts the stacks that are read.
type countingRuntime struct {
	runtime
	stacks int
}

func (r *countingRuntime) Stack(remote.Thread) []remote.Frame {
	r.stacks++
	return nil
}

func TestAPrintedStackTraceIsPlacedWithOneRead(t *testing.T) {
	jvm := &countingRuntime{}
	p := New(&history.Log{}, nil, nil).Guest(1, t.TempDir(), nil).Process("java", nil)
	p.runtime = jvm
	const frame = "\tat a.Lock.take(Lock.java:7)"
	for _, c := range []struct {
		thread int
		line   string
		stacks int
	}{
		{1, "java.io.IOException", 1},
		{1, frame, 1},
		{1, frame, 1},
		{2, frame, 2},
		{2, "retrying", 3},
	} {
		p.Prints(Thread{Thread: remote.Thread{ID: c.thread}}, c.line)
		require.Equal(t, c.stacks, jvm.stacks, "%+v", c)
	}
}
