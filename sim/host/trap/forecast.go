//go:build linux && (amd64 || arm64)

package trap

import (
	"encoding/binary"
	"math"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// A forecast covers only calls after which the thread would run on: none blocks, gives way, or makes the simulator read the
// thread's stack. While one thread runs, only its own calls change the host. So a few bits of state tell which answers still hold.

// The bits of a forecast's state that have a fixed meaning. The others come from forecaster.newBit.
const (
	wroteLocally  uint64 = 1 << iota // to a counter or a unix socket, which can make any file readable
	readLocally                      // from a unix socket, which wakes its peer
	sentOverTCP                      // which can fill the connection
	epollIsOpen                      // see epollModel
	epollIsOld                       // it has not been closed
	firstStateBit                    // that is free
)

// forecaster makes one forecast at a time. A host has one, to reuse its memory.
type forecaster struct {
	thread  *thread
	out     *child.Forecast
	nextBit uint64
	changed uint64 // the bits that some answer sets or clears
	// quiet says that the thread may be delayed after a call that can wake another, for which its stack is read.
	quiet bool

	inputs  []input
	outputs []file
	watches []watch
	epoll   epollModel
	buffer  [child.MaxTransfer]byte
}

// input is a file whose reads are forecast.
type input struct {
	file   file
	unread uint64 // the bit that is set until its data has been read; 0 if it has none
}

// forecast is called just before the thread's Return.
func (t *thread) forecast() {
	h := t.host
	all := h.guest.config.Forecasts
	if all == nil || all.Wrong {
		return
	}
	if t.IsAhead() {
		all.Answered++
		return
	}
	calls := min(child.MaxNotes, sliceCalls-1-h.calls)
	if len(t.habits.all) == 0 || calls <= 0 || !t.mayRunAhead() {
		return
	}
	if f := t.Forecast(); f != nil {
		t.habits.forgetOld()
		h.forecaster.publish(t, f)
		f.Calls, f.Switches = int32(calls), int32(h.drawsUntilSwitch(calls))
	}
}

// mayRunAhead is false if any call might end the thread's turn, or have its stack read.
func (t *thread) mayRunAhead() bool {
	h := t.host
	if h.booting || h.yields || t.spin.pause != 0 || h.guest.sites != nil || h.guest.config.CPU.IsSlow() {
		return false
	}
	return !t.busy.found && t.busy.load()+child.MaxNotes*busyCallTime < busyLimit/8
}

// drawsUntilSwitch returns how many of the next draws will let the running thread go on. It looks no further than a limit.
func (h *host) drawsUntilSwitch(limit int) int {
	if h.preempt == 0 {
		return limit
	}
	h.calmUntil = max(h.calmUntil, h.draws)
	for h.calmUntil < h.draws+uint64(limit) && h.drawNumber(h.calmUntil+1, h.preempt) != 0 {
		h.calmUntil++
	}
	return int(h.calmUntil - h.draws)
}

// checkCaughtUp is called when a thread's turn has ended, which it must not have run beyond.
func (t *thread) checkCaughtUp() {
	if t.IsAhead() {
		t.host.abandon(t, child.ErrWrongForecast)
	}
}

func (x *forecaster) publish(t *thread, f *child.Forecast) {
	x.thread, x.out, x.nextBit, x.changed = t, f, firstStateBit, 0
	x.inputs, x.outputs = x.inputs[:0], x.outputs[:0]
	x.quiet = t.host.guest.config.Delays.Counts(t.host.guest.kernel.Now())
	f.Reset()
	f.State = 0
	for i := range t.habits.all {
		switch h := &t.habits.all[i].habit; h.kind {
		case reading:
			x.addRead(h)
		case writing:
			x.addWrite(h)
		}
	}
	x.addEpoll()
	for i := range t.habits.all { // these depend on the reads
		switch h := &t.habits.all[i].habit; h.kind {
		case selecting:
			x.addSelect(h)
		case polling:
			x.addPoll(h)
		case waking:
			x.addWakes(h)
		}
	}
}

// newBit returns a bit of the state that is not in use, with its first value.
func (x *forecaster) newBit(isSet bool) uint64 {
	bit := x.nextBit
	x.nextBit <<= 1
	if isSet {
		x.out.State |= bit
	}
	return bit
}

// add publishes an answer for a habit, and reports whether there was room. Unless it has Uses, it can be taken any number of times.
func (x *forecaster) add(h *habit, a *child.Answer, accesses ...child.Access) bool {
	a.Number, a.Checked, a.Args = h.Number, h.checked, h.Args
	a.Switches = uint8(bitIf(x.thread.host.table[h.Number].has(switches), 1))
	if a.Uses == 0 {
		a.Uses = math.MaxInt16
	}
	x.changed |= a.Clear | a.Set
	return x.out.Add(a, accesses...)
}

// descriptionOf returns nil unless the habit's first argument is an open descriptor.
func (x *forecaster) descriptionOf(h *habit) *description {
	return x.thread.process.descriptors[int(int32(h.Args[0]))].description
}

// reaches reports whether a fault may wait for a kind of crash point.
func (x *forecaster) reaches(event string) bool {
	h := x.thread.host
	return h.points != nil && h.points.Awaited(event, h.guest.kernel.Now())
}

// isPlain reports whether the counter is an ordinary eventfd, and the habit reads or writes its eight bytes.
func (c *counter) isPlain(h *habit) bool {
	return c.timer == nil && !c.semaphore && h.checked == arg0|arg2 && h.Args[2] >= 8
}

func (x *forecaster) addRead(h *habit) {
	d := x.descriptionOf(h)
	if d == nil || slices.ContainsFunc(x.inputs, func(in input) bool { return in.file == d.file }) {
		return
	}
	var a child.Answer
	n, ok := 0, false
	switch f := d.file.(type) {
	case *socketFile:
		n, ok = f.Unread(x.buffer[:])
		a.IsStream = true
		if f.Family() == socket.Unix {
			a.Set = readLocally
		}
	case *counter:
		binary.LittleEndian.PutUint64(x.buffer[:], f.value)
		n, ok, a.Result = int(bitIf(f.value != 0, 8)), f.isPlain(h), 8
	}
	if !ok {
		return
	}
	var unread uint64
	if n > 0 {
		unread = x.newBit(true)
		a.Mask, a.Want, a.Clear = wroteLocally|unread, unread, unread
		x.add(h, &a, child.Access{Kind: child.Put, Arg: 1, Bytes: x.buffer[:n]})
	}
	x.inputs = append(x.inputs, input{d.file, unread})
	if !d.blocks() || h.Args[3]&syscall.MSG_DONTWAIT != 0 {
		x.add(h, &child.Answer{Mask: wroteLocally | unread, Result: int64(fail(syscall.EAGAIN))})
	}
}

// addWrite allows one write to each file, because only that is sure to find room.
func (x *forecaster) addWrite(h *habit) {
	d := x.descriptionOf(h)
	if d == nil || x.quiet || d == x.thread.process.descriptors[syscall.Stderr].description || slices.Contains(x.outputs, d.file) {
		return
	}
	x.outputs = append(x.outputs, d.file)
	switch f := d.file.(type) {
	case *socketFile:
		a := child.Answer{Uses: 1, IsStream: true, Set: sentOverTCP}
		if f.Family() == socket.Unix {
			a.Set = wroteLocally
		} else if x.reaches(fault.OnNetWrite) {
			return
		}
		if f.Takes(child.MaxTransfer) {
			x.add(h, &a, child.Access{Kind: child.Keep, Arg: 1, Size: child.MaxTransfer})
		}
	case *counter:
		if f.isPlain(h) && h.Args[2] == 8 {
			x.add(h, &child.Answer{Set: wroteLocally, Result: 8}, child.Access{Kind: child.Keep, Arg: 1, Size: 8})
		}
	}
}

// addWakes is for FUTEX_WAKE of one thread. Each waiter has an answer that can be taken once, and any other call wakes nobody.
func (x *forecaster) addWakes(h *habit) {
	t := x.thread
	if x.quiet || x.reaches(fault.OnSyncPoint) {
		return
	}
	one := *h
	one.checked |= arg0
	for _, o := range t.host.threads {
		if w := &o.wait.futex; w.bits != 0 && o != t && o.process == t.process {
			one.Args[0] = w.address
			if !x.add(&one, &child.Answer{Uses: 1, Result: 1}) {
				return
			}
		}
	}
	x.add(h, &child.Answer{})
}
