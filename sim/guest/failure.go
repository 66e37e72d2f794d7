package guest

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// failure finds when an assertion of the test failed, and in which program. Package testing notifies nobody, so it asks each
// time that all programs wait. For the driver.
type failure struct {
	failed func() bool   // nil: there is no test, or it cannot tell of another failure
	since  clock.Instant // when it last asked
	active *Process      // that got a network event or made a call since then
	many   bool          // more than one did
}

// WatchTest records a TestFailed fact when failed returns true. If the next call returns false, it watches for the next failure.
func (b *Bubble) WatchTest(failed func() bool) { b.failure.failed = failed }

func (f *failure) noteActive(p *Process) {
	f.many = f.many || f.active != nil && f.active != p
	f.active = p
}

// poll is called when all programs wait, before what they have asked for is done.
func (f *failure) poll(b *Bubble) {
	if f.failed == nil || len(b.processes) == 0 {
		return
	}
	if b.ran && f.failed() {
		f.record(b)
		if f.failed() {
			f.failed = nil
		}
	}
	if now := b.now(); now > f.since {
		f.since, f.active, f.many = now, nil, false
	}
}

func (f *failure) record(b *Bubble) {
	if b.now() > f.since { // it woke from a timer: earlier activity says nothing
		f.active, f.many = nil, false
	}
	fact := history.Fact{Kind: history.TestFailed, At: b.now(), Guest: &history.Guest{Since: f.since}}
	for _, p := range b.inbox.callers() {
		f.noteActive(p)
		fact.Guest.Since = fact.At // a call wakes the driver at once
	}
	if f.active != nil && !f.many {
		fact.Client = f.active.spec.Index
	}
	b.processes[0].spec.Log.Fact(fact)
}
