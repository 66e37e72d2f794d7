package processes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites"
)

type sleep struct {
	recorded.Sleep
	lines []recorded.Line
}

// Wait is the beginning of a thread's wait in a system call.
type Wait struct {
	since clock.Instant
	after uint64
	begun bool
}

// Waits returns a wait that begins now.
func (g *Guest) Waits() Wait { return Wait{g.now(), callsites.LastPosition(g.log), true} }

// Waited ends a wait, before the thread runs again. Its stack has not changed meanwhile, so only those of long waits are read.
// Until is clock.Never at the end of the run. Call names the system call, for Python's functions in C.
func (p *Process) Waited(t Thread, w Wait, until clock.Instant, call string) {
	if p.golang != nil || !w.begun || until != clock.Never && until.Sub(w.since) < callsites.MinSleep {
		return
	}
	p.visit(t, func() {
		stack := sitesOf(p.runtime.Stack(t.Thread))
		lines, called := p.userLines(stack), p.called(stack)
		if lines == nil || slices.Contains([]string{"accept", "accept4"}, call) {
			return
		}
		in := ShortName(called)
		if in == "" {
			in = cmp.Or(builtIns[call], call)
		}
		p.addSleep(t.ID, sleep{recorded.Sleep{Client: p.number, In: in, From: w.since, Until: until, After: w.after}, lines})
	})
}

// addSleep joins the waits of a thread that wakes only to wait again at the same place, as one does for a contended monitor.
// The pauses of a polling loop stay apart, so that reports can tell them from a thread that is stuck.
func (p *Process) addSleep(thread int, s sleep) {
	i, wasAsleep := p.asleep[thread]
	isPause := strings.HasSuffix(s.In, ".sleep")
	if wasAsleep && !isPause && s.From.Sub(p.sleeps[i].Until) < callsites.MinSleep && slices.Equal(p.sleeps[i].lines, s.lines) {
		p.sleeps[i].Until = s.Until
		return
	}
	p.asleep[thread], p.sleeps = len(p.sleeps), append(p.sleeps, s)
}

// builtIns names what waits in a system call without a frame: a function of Python in C, or a synchronized block.
var builtIns = map[string]string{"clock_nanosleep": "time.sleep", "pselect6": "time.sleep", "select": "time.sleep", "futex": "a lock"}
