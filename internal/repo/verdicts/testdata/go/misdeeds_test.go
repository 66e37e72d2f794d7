package puppet

import (
	"os"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/internal/repo/verdicts"
	"github.com/zoobreak/zoobreak/zootest"
)

var truthDir = os.Getenv("PUPPET_TRUTH")

// sharesNothing is that of the script. A killed puppet then never runs again, and none has a fallback.
var sharesNothing bool

// shared is zootest.Shared, or else has the values of this process.
func shared[T any](p *zootest.Process, own *T) *T {
	if sharesNothing {
		return own
	}
	return zootest.Shared[T](p)
}

var (
	ownLives    lives
	ownFallback fallback
)

// lives counts the starts of each client. A puppet that has a successor was killed. It runs again only after the run, so that
// its goroutines can be freed, and nothing that it does then would have happened in production.
type lives [8]atomic.Int32

// endAll is for a panic, which ends the run. The other puppets then run on as killed ones do.
func (l *lives) endAll() {
	for i := range l {
		l[i].Add(1)
	}
}

// report uses raw calls, because package os is simulated in tier B.
func (c *puppet) report(event string) {
	if shared(c.p, &ownLives)[c.p.Index()].Load() != c.life {
		return
	}
	name := []byte(truthDir + "/" + event + ".event\x00")
	fd, _, _ := syscall.RawSyscall(syscall.SYS_OPEN, uintptr(unsafe.Pointer(&name[0])), syscall.O_RDONLY, 0)
	syscall.RawSyscall(syscall.SYS_CLOSE, fd, 0, 0)
}

// conduct is the state of the misdeeds that take time.
type conduct struct {
	undoneSince   time.Duration
	holdsFallback bool
}

// fallback is a lock that all puppets of a run take without asking, once one has decided so.
type fallback struct {
	decided atomic.Bool
	holders atomic.Int32
}

func (c *puppet) reach(moment string, now bool) {
	if !now || c.reached[moment] {
		return
	}
	c.reached[moment] = true
	mark := verdicts.Mark(moment, c.p.Index(), int((c.p.Seed().Uint64()+uint64(c.p.Elapsed()))%verdicts.Stamps))
	c.report(mark)
	for _, m := range c.Misdeeds {
		if m.Mark == mark || m.Mark == verdicts.InEveryRun(moment, c.p.Index()) {
			c.report(m.Kind.Began())
			c.commit(m.Kind)
		}
	}
}

func (c *puppet) commit(k verdicts.Kind) {
	switch k {
	case verdicts.Assertion:
		c.report(k.Done())
		c.t.Error("the total is wrong")
	case verdicts.Crash:
		c.report(k.Done())
		panic("the books do not balance")
	case verdicts.Mistake:
		c.report(k.Done())
		var totals map[string]int
		totals["a"]++
	case verdicts.Hang:
		<-c.p.Context().Done()
		time.Sleep(8 * time.Second) // it has at least 10 s to return, and a run can end or kill it before that
		c.report(k.Done())
		<-make(chan struct{})
	case verdicts.Invariant:
		if c.conn == nil {
			return
		}
		defer time.AfterFunc(3*time.Second, c.conn.Close).Stop()
		if c.create("/forbidden", nil, 0) == nil {
			c.report(k.Done())
		}
	case verdicts.Condition:
		c.undoneSince = c.p.Elapsed()
		c.p.Eventually("done", false)
	case verdicts.TwoHolders:
		shared(c.p, &ownFallback).decided.Store(true)
	case verdicts.NeverReturns:
		c.silence = k
		c.fallSilent()
		go c.p.Attempt("chore", func() error { return <-make(chan error) })
	case verdicts.FallsSilent:
		c.silence = k
		c.fallSilent()
	default: // its work goes wrong at the next chance
		c.silence = k
	}
}

func (c *puppet) persist() {
	if lock := shared(c.p, &ownFallback); lock.decided.Load() && !c.holdsFallback {
		c.holdsFallback = true
		c.p.AcquiredAs("/fallback", 7, 0)
		if lock.holders.Add(1) > 1 && c.p.Running() {
			c.report(verdicts.TwoHolders.Done())
		}
	}
}

func (c *puppet) desist() {
	if c.holdsFallback {
		shared(c.p, &ownFallback).holders.Add(-1)
		c.p.ReleasedAs("/fallback")
	}
	if c.undoneSince > 0 && !c.p.Running() && c.p.Elapsed()-c.undoneSince > 30*time.Second {
		c.report(verdicts.Condition.Done())
	}
}
