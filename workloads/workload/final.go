package workload

import (
	"errors"
	"time"
)

// pollsPerRead is how often in a row a queue must be empty while values are missing. A poll may come back empty although the queue is not.
const pollsPerRead = 4

// attempt is one attempt at the calls after the faults.
type attempt struct {
	Run
	by    Caller
	hosts []string
	done  func(last Call, err error)

	wait       time.Duration // before the next repetition of the read
	dequeues   int           // of this repetition
	emptyPolls int           // in a row
}

// Finish makes one attempt at the calls after the faults: a write, which shows that the service works, and a read of
// everything. The read is repeated while values are missing, because a replica may still be catching up, and a queue may
// redeliver only after a timeout. A call that fails ends the attempt, and done gets it with its error.
//
// Hosts are the servers whose contents are then compared, beginning with the one that the caller uses.
func (r Run) Finish(by Caller, hosts []string, done func(last Call, err error)) {
	if r.awaited == nil && !r.Rules.ShortFinalRead {
		r.Await(by.Now())
	}
	a := &attempt{Run: r, by: by, hosts: hosts, done: done, wait: r.Times.firstWait()}
	if r.Kind == Register {
		a.readKeys(Keys())
	} else {
		a.call(0, Call{Name: r.Calls()[0]}, func(Reply) { a.read(0) })
	}
}

func (t Times) firstWait() time.Duration { return t.Patience / 32 }

// call makes a call after some time. Then follows only if it succeeds.
func (a *attempt) call(after time.Duration, c Call, then func(Reply)) {
	a.by.Sleep(after, func() {
		a.by.Call(c, func(r Reply, err error) {
			if err != nil {
				a.done(c, err)
				return
			}
			a.Found(a.by.Now(), append(r.All(), r.Value)...)
			then(r)
		})
	})
}

func (a *attempt) succeed() { a.done(Call{}, nil) }

// readKeys reads a register before it writes, because a write would hide the loss of the one before it.
func (a *attempt) readKeys(keys []string) {
	if len(keys) > 0 {
		a.call(0, Call{Name: Read, Key: keys[0]}, func(Reply) { a.readKeys(keys[1:]) })
	} else {
		a.call(0, Call{Name: Write, Key: Keys()[0]}, func(Reply) { a.compareReplicas() })
	}
}

// read reads a whole collection, or drains a queue.
func (a *attempt) read(after time.Duration) {
	if a.Kind == Transactions {
		a.readLists(after)
		return
	}
	if a.Kind != Queue {
		a.call(after, Call{Name: Read, Final: true}, func(Reply) { a.repeatIfMissing() })
		return
	}
	dequeue := Call{Name: Dequeue}
	a.call(after, dequeue, func(r Reply) {
		switch ack := (Call{Name: Ack, Value: r.Value}); {
		case r.Value == "" && a.emptyPolls+1 < pollsPerRead && !a.Rules.ShortFinalRead && len(a.missing()) > a.excused():
			a.emptyPolls++
			a.read(0)
		case r.Value == "":
			a.repeatIfMissing()
		case a.Acks:
			a.call(0, ack, func(Reply) { a.drainOn(ack) })
		default:
			a.drainOn(dequeue)
		}
	})
}

// drainOn follows the call that has taken a value.
func (a *attempt) drainOn(last Call) {
	a.emptyPolls = 0
	// The bound is for a queue that delivers one value for ever, which would not let time pass.
	a.dequeues++
	if a.dequeues >= 2*a.values {
		a.done(last, errors.New("the queue never becomes empty"))
	} else {
		a.read(0)
	}
}

// repeatIfMissing follows a complete read.
func (a *attempt) repeatIfMissing() {
	pause, goOn := a.nextPause()
	if !goOn {
		a.compareReplicas()
		return
	}
	if !a.Rules.ShortFinalRead {
		a.dueAt = a.by.Now() + pause
	}
	a.dequeues, a.emptyPolls = 0, 0
	a.read(pause)
}

// nextPause returns the time until the read is repeated, or false if it is not.
func (a *attempt) nextPause() (pause time.Duration, goOn bool) {
	short, missing := a.Rules.ShortFinalRead, a.missing()
	if !short && a.idleSince == 0 { // the read has found something, so more may come soon
		a.wait = a.Times.firstWait()
	}
	idle := a.idle(a.by.Now())
	switch left := a.Times.Patience - idle; {
	case len(missing) == 0 && (short || a.Kind == Jobs || !a.lacksValueThatWasRead()):
		return 0, false
	case left > 0:
		pause = min(a.wait, left)
		a.wait = min(2*a.wait, a.Times.Patience)
		return pause, true
	case short || len(missing) == 0:
		return 0, false
	}
	return a.overtime(idle, missing)
}

// excused returns how many values may be missing because a dequeue of unknown outcome has taken them.
func (r Run) excused() int {
	if r.Acks {
		return 0
	}
	return r.doubtful
}
