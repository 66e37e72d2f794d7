package record_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/resource"
)

// world is one process and the resource, with no goroutine.
type world struct {
	k   *kernel.Kernel
	log history.Log
	r   *record.Recorder
}

func (w *world) NetEvent(ev net.Event) { w.r.NetEvent(ev) }

func newWorld() *world {
	w := &world{k: kernel.New()}
	n := simnet.New(w.k, simnet.Latency{Min: time.Millisecond, Max: time.Millisecond})
	host, outside := n.AddHost("10.1.0.1"), n.AddHost("10.0.9.1")
	w.r = record.New(record.Config{Kernel: w.k, Log: &w.log, Client: 1, Name: "A", Lines: 2,
		Network: host, Resource: net.MakeAddr(outside.Name(), resource.Port)})
	host.Run(w)
	outside.Run(resource.New(outside, w.r.Effect))
	w.r.Start()
	return w
}

// submit returns the task, and how often it has reported completion.
func (w *world) submit(s record.Step) (*record.Task, *int) {
	done := new(int)
	t := &record.Task{Step: s, Done: func() { *done++ }}
	w.r.Do(t)
	return t, done
}

func TestHoldDelaysStepsOfTheLockButNotDeclarations(t *testing.T) {
	w := newWorld()
	w.r.Hold()
	_, done := w.submit(record.Acquired{Token: 7})
	w.r.Do(record.View{Path: "a", Data: "x"})
	w.r.Do(record.View{Path: "/a/", Data: "x"})
	require.Zero(t, *done)
	require.Empty(t, w.log.Ops)
	require.Len(t, w.log.Facts, 1, "a repeated declaration is recorded once")

	w.r.Unhold()
	require.Equal(t, 1, *done)
	require.Equal(t, history.Acquire, w.log.Ops[0].Kind)
	require.EqualValues(t, 7, w.log.Ops[0].Token)
}

func TestAccessesCompleteInOrderOverTheNetwork(t *testing.T) {
	w := newWorld()
	write, done := w.submit(record.Access{Name: "n", Write: true, Value: 5, Fenced: true, Token: 2})
	stale, _ := w.submit(record.Access{Name: "n", Fenced: true, Token: 1})
	read, _ := w.submit(record.Access{Name: "n", Fenced: true, Token: 2})
	require.Zero(t, *done)
	require.NoError(t, w.k.Run(clock.Instant(time.Second)))
	require.Equal(t, []record.Outcome{record.Completed, record.StaleToken, record.Completed},
		[]record.Outcome{write.Outcome, stale.Outcome, read.Outcome})
	require.EqualValues(t, 5, read.Value)
}

func TestARestartTakesNoNumberOfAnUnfinishedCall(t *testing.T) {
	w := newWorld()
	begin := func() *record.Call {
		c := &record.Call{Op: history.Op{Kind: history.Operation, Process: record.AnyProcess}}
		w.r.Do(c)
		return c
	}
	unknown, pending := begin(), begin()
	w.r.Do(record.Return{Call: unknown, Status: history.Unknown})
	w.r.Kill()
	w.r = w.r.Next()
	require.NotContains(t, []int{unknown.Op.Process, pending.Op.Process}, begin().Op.Process)
}

func TestKillLeavesAnAcquisitionPendingAndCloseCompletesTasks(t *testing.T) {
	w := newWorld()
	w.submit(record.Acquiring{Lock: "/l"})
	w.r.Kill()
	late, done := w.submit(record.Acquired{})
	require.Zero(t, *done)
	w.r.Close()
	require.Equal(t, 1, *done)
	require.Equal(t, record.RunOver, late.Outcome)
	require.Len(t, w.log.Ops, 1)
	require.Equal(t, history.Pending, w.log.Ops[0].Status)

	w.r = w.r.Next()
	w.submit(record.Acquired{})
	require.Equal(t, "/l", w.log.Ops[1].Name, "the next incarnation keeps the lock's name")
}

func TestOnlyTheLatestLinesAreKept(t *testing.T) {
	w := newWorld()
	for _, line := range []string{"a", "b", "c"} {
		w.r.Do(record.Output{Line: line})
	}
	ops := w.log.Sorted().Ops
	require.Len(t, ops, 2)
	require.Equal(t, "bc", ops[0].Name+ops[1].Name)
}
