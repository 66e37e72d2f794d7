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

// report uses raw calls, because package os is simulated in tier B.
func report(event string) {
	name := []byte(truthDir + "/" + event + "\x00")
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
	report(mark)
	for _, m := range c.Misdeeds {
		if m.Mark == mark {
			report(m.Kind.Began())
			c.commit(m.Kind)
		}
	}
}

func (c *puppet) commit(k verdicts.Kind) {
	switch k {
	case verdicts.Assertion:
		report(k.Done())
		c.t.Error("the total is wrong")
	case verdicts.Crash:
		report(k.Done())
		panic("the books do not balance")
	case verdicts.Mistake:
		report(k.Done())
		var totals map[string]int
		totals["a"]++
	case verdicts.Hang:
		<-c.p.Context().Done()
		time.Sleep(8 * time.Second) // it has at least 10 s to return, and a run can end or kill it before that
		report(k.Done())
		<-make(chan struct{})
	case verdicts.Invariant:
		if c.conn == nil {
			return
		}
		defer time.AfterFunc(3*time.Second, c.conn.Close).Stop()
		if c.create("/forbidden", nil, 0) == nil {
			report(k.Done())
		}
	case verdicts.Condition:
		c.undoneSince = c.p.Elapsed()
		c.p.Eventually("done", false)
	case verdicts.TwoHolders:
		zootest.Shared[fallback](c.p).decided.Store(true)
	}
}

func (c *puppet) persist() {
	if lock := zootest.Shared[fallback](c.p); lock.decided.Load() && !c.holdsFallback {
		c.holdsFallback = true
		c.p.AcquiredAs("/fallback", 7, 0)
		if lock.holders.Add(1) > 1 && c.p.Running() {
			report(verdicts.TwoHolders.Done())
		}
	}
}

func (c *puppet) desist() {
	if c.holdsFallback {
		zootest.Shared[fallback](c.p).holders.Add(-1)
		c.p.ReleasedAs("/fallback")
	}
	if c.undoneSince > 0 && !c.p.Running() && c.p.Elapsed()-c.undoneSince > 30*time.Second {
		report(verdicts.Condition.Done())
	}
}
