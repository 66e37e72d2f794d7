package guest_test

import (
	"fmt"
	"log"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/guest"
)

// lines is the history of programs that do nothing but log.
func (w *world) lines() (all []string) {
	for _, op := range w.log.Sorted().Ops {
		all = append(all, fmt.Sprint(time.Duration(op.CallAt), " ", op.Client, " ", op.Name))
	}
	return all
}

// talkative logs in every way, one a second.
func talkative(p *guest.Process) {
	for _, say := range []func(){
		func() { p.Logger().With("lock", "/a").Debug("waiting", "for", 2) },
		func() { fmt.Fprintln(p.Output(), "written") },
		func() { log.Print("standard") },
		func() { go slog.Info("child") },
		func() {
			go func() {
				go log.Print("grandchild")
				time.Sleep(time.Millisecond)
			}()
		},
		func() { time.AfterFunc(time.Second, func() { log.Print("timer") }) },
	} {
		say()
		time.Sleep(time.Second)
	}
}

func TestEveryLoggerWritesIntoTheEvidence(t *testing.T) {
	var others strings.Builder
	defer log.SetOutput(log.Writer())
	log.SetOutput(&others)
	timer := map[bool]string{true: "6s 2 timer", false: "6s 1 (or another client) timer"}[guest.Exact]
	require.NoError(t, run(t, 1, func(w *world) {
		w.process()
		w.process().Start(talkative)
		w.until(t, 10*second)
		log.Print("of no program")
		require.Equal(t, []string{"0s 2 level=DEBUG msg=waiting lock=/a for=2", "1s 2 written", "2s 2 standard", "3s 2 INFO child", "4s 2 grandchild", timer}, w.lines())
	}))
	require.Equal(t, "of no program\n", others.String())
	require.Same(t, &others, log.Writer())
	require.Equal(t, log.LstdFlags, log.Flags())
}

func TestTheLastLinesAreKept(t *testing.T) {
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(p *guest.Process) {
			for i := range 3000 {
				p.Printf("line %d", i)
			}
		})
		w.until(t, second)
		lines := w.lines()
		require.Len(t, lines, 2000)
		require.Equal(t, "0s 1 line 1000", lines[0])
		require.Equal(t, "0s 1 line 2999", lines[1999])
		require.NoError(t, w.log.Sorted().Validate())
	}))
}
