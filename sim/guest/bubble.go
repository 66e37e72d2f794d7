package guest

import (
	"sync"
	"sync/atomic"
	"testing/synctest"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/sim/host/guestfs"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Bubble is where programs live. It is the kernel's Driver: virtual time passes when the
// kernel and all programs have nothing left to do at an instant. Its methods are for
// the bubble's main goroutine, on which the kernel runs.
type Bubble struct {
	k         *kernel.Kernel
	start     int64       // the bubble's time at instant 0, in nanoseconds
	timer     *time.Timer // for sleepUntil in tier A
	inbox     inbox
	processes []*Process
	clocks    []*Clock // of machines, by index
	turn      turn
	collector collector
	prober    prober
	shared    anyMap      // by type: what programs have in common
	modeled   anyMap      // the entries of shared that programs have created
	over      atomic.Bool // Teardown has begun: what programs do concerns nobody
	torn      bool        // it has ended
	clean     bool
	c         foreign
	lines     int                        // that are kept of each process
	echo      func(process, line string) // nil: nobody listens
	lineage   lineage
	periods   periods
	failure   failure
	limits    limits
	printed   printedLines
	dialers   map[callers]*dialer
	sites     *callSites // nil unless the options ask for them
	scheduler scheduler
	files     guestfs.Files
	tornDown  chan struct{} // closed when Teardown begins
	visit     visit
	ran       bool // programs may have run since the end of the last Settle
	woken     bool // a program may have become runnable since the last wait; tier B asks the runtime instead
}

// IsPolling reports whether a goroutine rests in a loop that reads the clock, which may yet prove endless.
func (*Bubble) IsPolling() bool { return isResting() }

// newBubble is called outside the bubble.
func newBubble() *Bubble {
	return &Bubble{
		dialers: map[callers]*dialer{}, periods: periods{ask: make(chan struct{}), answer: make(chan int)},
		shared: new(sync.Map), modeled: new(sync.Map), lineage: newLineage(),
	}
}

// anyMap is a sync.Map. With fields of that type, each package that can reach a Bubble would compile its generic parts again.
type anyMap interface {
	Load(key any) (value any, found bool)
	LoadOrStore(key, value any) (actual any, found bool)
	Store(key, value any)
	Range(yield func(key, value any) bool)
}

// live is the life of the bubble's main goroutine.
func (b *Bubble) live(o Options, body func(*Bubble)) error {
	synctest.Wait()
	b.lines = o.Lines
	b.takeOver(o)
	if o.RestsPollers {
		restPollers()
	}
	b.turn.enter()
	defer b.captureLog()()
	b.start = trueTime()
	b.timer = time.NewTimer(time.Hour)
	b.timer.Stop()
	b.inbox.kick, b.tornDown = make(chan struct{}, 1), make(chan struct{})
	b.c = newForeign()
	body(b)
	clean := b.Teardown()
	if err := b.Err(); err != nil {
		return err
	}
	if !clean {
		return ErrLeftovers
	}
	return nil
}

// Use makes the bubble the kernel's source of time.
func (b *Bubble) Use(k *kernel.Kernel) {
	b.k = k
	b.start = trueTime() - int64(k.Now())
	k.Use(b)
}

// Err returns why the run cannot go on: a StuckError or a PanicError, or nil. The kernel
// is stopped when there is an error.
func (b *Bubble) Err() error { return b.inbox.trouble() }

// now may be called by any goroutine of the bubble.
func (b *Bubble) now() clock.Instant { return clock.Instant(trueTime() - b.start) }

// Settle implements kernel.Driver.
func (b *Bubble) Settle() {
	for b.quiesce() && b.deliver() {
	}
	if b.ran || outsideWakes() != b.c.wakes {
		b.ran = false
		for _, c := range b.clocks {
			c.count()
		}
		b.c.notice(b)
	}
	b.probe()
	b.collector.atQuiescence()
	b.periods.advance(b.k.Now())
}

// quiesce returns when no program can go on at this instant. It reports false if
// something happened that ends the run.
func (b *Bubble) quiesce() bool {
	if !b.quiet() {
		b.turn.begin()
		b.wait()
		b.turn.end()
	}
	b.recordPrinted()
	b.failure.poll(b)
	if b.Err() != nil {
		b.keepLastOutput()
		b.k.Stop()
		return false
	}
	return true
}

// keepLastOutput records the lines that were logged at the instant of a panic, which often give its reason. The other
// requests of that instant are dropped.
func (b *Bubble) keepLastOutput() {
	if _, panicked := b.Err().(*PanicError); !panicked {
		return
	}
	for _, c := range b.inbox.take() {
		r, _ := c.request.(recorded)
		if _, isOutput := r.Request.(record.Output); isOutput {
			r.apply(c.process)
		}
	}
}

// wait lets the programs run until all are blocked.
func (b *Bubble) wait() {
	b.beforeWait()
	b.ran, b.woken = true, false
	synctest.Wait()
}

// deliver does what the programs asked for, in an order that does not depend on the
// scheduler's. It reports whether there was anything.
func (b *Bubble) deliver() bool {
	calls := b.inbox.take()
	if b.tracksSites() {
		b.deliverWithSites(calls)
	} else {
		for i := range calls {
			b.apply(calls[i])
		}
	}
	return len(calls) > 0
}

func (b *Bubble) apply(c call) {
	b.woken = true
	c.request.apply(c.process)
}

// AdvanceTo implements kernel.Driver. Programs that wake at the instant reached act
// before the kernel's events of that instant.
func (b *Bubble) AdvanceTo(t clock.Instant) clock.Instant {
	b.sleepUntil(min(t, b.prober.next))
	b.quiesce()
	return b.now()
}
