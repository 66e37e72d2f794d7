package record_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/record"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/proc"
)

// fake is a client of which a test says what it answers. What it does not say is asked of no
// test.
type fake struct {
	client.Client
	rt      client.Runtime
	changed client.Trigger
	state   client.State
}

func (f *fake) Runtime() client.Runtime { return f.rt }
func (f *fake) Session() client.Session { return f }
func (f *fake) ID() client.SessionID    { return 7 }
func (f *fake) Timeout() time.Duration  { return time.Second }
func (f *fake) State() client.State     { return f.state }
func (f *fake) Changed() client.Signal  { return f.changed }
func (f *fake) Lost() client.Signal     { return nil }

// Delete takes a second, and its path says how it ends.
func (f *fake) Delete(ctx context.Context, p client.Path, _ int32) error {
	if err := f.rt.Sleep(ctx, time.Second); err != nil {
		return &client.Error{Op: "delete", Path: p, Cause: err, Unknown: true}
	}
	if r := client.ReceiptOf(ctx); r != nil {
		*r = client.Receipt{Session: 7, Zxid: 9, Xid: 3, Tries: 1}
	}
	switch p {
	case "/refused":
		return &client.Error{Op: "delete", Path: p, Code: -101}
	case "/unknown":
		return &client.Error{Op: "delete", Path: p, Code: -4, Unknown: true}
	}
	return nil
}

// told runs a program and returns its history, one line for each operation.
func told(t *testing.T, program func(c client.Client, f *fake)) (lines []string) {
	k, log := kernel.New(), &history.Log{}
	rt := proc.New(k, proc.Config{Name: "A"})
	f := &fake{rt: rt, changed: rt.NewSignal("changed"), state: client.Connected}
	c := record.New(f, record.NewBook(log, 1, 0))
	rt.Spawn("main", func() { program(c, f) })
	require.NoError(t, k.Run(clock.Instant(10*time.Second)))
	require.NoError(t, rt.Close())
	require.NoError(t, log.Validate())
	for _, op := range log.Ops {
		lines = append(lines, fmt.Sprintf("%d %s %s%s %v..%v %s", op.Process, op.Kind, op.Name, op.Path, op.CallAt.Sub(0), op.ReturnAt.Sub(0), op.Status))
	}
	return lines
}

// Calls that overlap are of several processes; a process that does not know what became of its
// call makes no other.
func TestProcesses(t *testing.T) {
	require.Equal(t, []string{
		"0 event session connected 0s..0s ok",
		"1 call delete/a 0s..1s ok",
		"2 call delete/unknown 0s..1s unknown",
		"3 call delete/refused 0s..1s fail",
		"1 call delete/b 1s..2s ok",
		"3 call delete/c 1s..2s ok",
		"4 call delete/d 1s..2s ok",
	}, told(t, func(c client.Client, f *fake) {
		for _, paths := range [][]client.Path{{"/a", "/unknown", "/refused"}, {"/b", "/c", "/d"}} {
			var all []client.Task
			for _, p := range paths {
				all = append(all, f.rt.Spawn(string(p), func() { c.Delete(context.Background(), p, 0) }))
			}
			for _, x := range all {
				x.Wait(context.Background())
			}
		}
	}))
}

// What is under way when the program is stopped stays pending, and of what it does while it
// unwinds nobody hears.
func TestAProgramThatIsStopped(t *testing.T) {
	require.Equal(t, []string{
		"0 event session connected 0s..0s ok",
		"0 event session expired 3s..3s ok",
		"1 call delete/a 9.5s..0s ",
	}, told(t, func(c client.Client, f *fake) {
		f.rt.Sleep(context.Background(), 3*time.Second)
		was := f.changed
		f.changed, f.state = f.rt.NewSignal("changed"), client.Expired
		was.Fire()
		f.rt.Sleep(context.Background(), 6500*time.Millisecond)
		c.Delete(context.Background(), "/a", 0)
		c.Delete(context.Background(), "/b", 0)
	}))
}

// A caller that wants the receipt of its call gets it all the same.
func TestReceipts(t *testing.T) {
	told(t, func(c client.Client, _ *fake) {
		ctx, receipt := client.WithReceipt(context.Background())
		require.NoError(t, c.Delete(ctx, "/a", 0))
		require.Equal(t, client.Receipt{Session: 7, Zxid: 9, Xid: 3, Tries: 1}, *receipt)
	})
}
