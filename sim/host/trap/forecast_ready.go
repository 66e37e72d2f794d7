//go:build linux && (amd64 || arm64)

package trap

import (
	"iter"
	"math/bits"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// What select, poll and epoll report depends on the reads that the thread makes meanwhile. So such a call has an answer for each
// combination of the few bits on which it depends.

// watch is a file that a call asks about.
type watch struct {
	wanted, events uint32
	unread         uint64   // see input
	present        uint64   // the bit that is set while an epoll instance has this entry; 0 in select and poll
	data           [2]int32 // of an epoll event, or the set and the descriptor in select
}

// raised returns the events to report in a state.
func (w *watch) raised(state uint64) uint32 {
	if w.present&^state != 0 {
		return 0
	}
	return w.events & w.wanted &^ bitIf(w.unread&^state != 0, pollIn|pollInNorm)
}

// isForeseeable reports whether only the calls that forecasts know of change the readiness of a file.
func isForeseeable(f file) bool {
	switch f.(type) {
	case *socketFile, *counter, pipeReader, pipeWriter:
		return true
	}
	return false
}

func (x *forecaster) addWatch(f file, w watch) {
	for _, in := range x.inputs {
		if in.file == f {
			w.unread = in.unread
		}
	}
	x.watches = append(x.watches, w)
}

// watchDescriptor reports whether the readiness of a descriptor can be forecast.
func (x *forecaster) watchDescriptor(fd int, wanted uint32) bool {
	d, open := x.thread.process.descriptors[fd]
	if !open || !isForeseeable(d.file) {
		return false
	}
	x.addWatch(d.file, watch{wanted: wanted, events: d.events()})
	return true
}

// maxVaryingBits bounds the answers of one habit.
const maxVaryingBits = 5

// states yields each state that matters to the watches, with an answer that matches just that. Unset are bits that must be clear too.
func (x *forecaster) states(unset uint64) iter.Seq2[uint64, child.Answer] {
	return func(yield func(uint64, child.Answer) bool) {
		var varying uint64
		for _, w := range x.watches {
			if w.events&w.wanted != 0 {
				varying |= (w.unread | w.present) & x.changed
			}
		}
		if bits.OnesCount64(varying) > maxVaryingBits {
			return
		}
		for want := varying; ; want = (want - 1) & varying {
			state := x.out.State&^varying | want
			if !yield(state, child.Answer{Mask: varying | unset | x.unsettling(state), Want: want}) || want == 0 {
				return
			}
		}
	}
}

// unsettling returns the bits of the calls after which the watches may have other events than they show.
func (x *forecaster) unsettling(state uint64) uint64 {
	unset := wroteLocally
	for i := range x.watches {
		switch w := &x.watches[i]; {
		case w.wanted&(pollOut|pollOutNorm) == 0:
		case w.events&pollOut == 0:
			unset |= readLocally
		case w.raised(state) != 0:
			unset |= sentOverTCP
		}
	}
	return unset
}

func (x *forecaster) addSelect(h *habit) {
	x.watches = x.watches[:0]
	for i, set := range h.input {
		for set &= 1<<h.Args[0] - 1; set != 0; set &= set - 1 {
			fd := bits.TrailingZeros64(set)
			if !x.watchDescriptor(fd, selected[i]) {
				return
			}
			x.watches[len(x.watches)-1].data = [2]int32{int32(i), int32(fd)}
		}
	}
	for state, a := range x.states(0) {
		var found [3]uint64
		for i := range x.watches {
			if w := &x.watches[i]; w.raised(state) != 0 {
				found[w.data[0]] |= 1 << w.data[1]
				a.Result++
			}
		}
		if a.Result > 0 {
			x.addSets(h, &a, &found)
		}
	}
}

// addSets publishes an answer of select that needs no wait, and so leaves the timeout as it is.
func (x *forecaster) addSets(h *habit, a *child.Answer, found *[3]uint64) {
	const timeoutSize = 16
	accesses := make([]child.Access, 0, 7)
	for _, pass := range [...]struct {
		kind uint8
		sets *[3]uint64
	}{{child.Expect, &h.input}, {child.Put, found}} {
		for i := range pass.sets {
			if h.Args[1+i] != 0 {
				accesses = append(accesses, child.Access{Kind: pass.kind, Arg: uint8(1 + i), Bytes: child.Bytes(pass.sets[i : i+1])})
			}
		}
	}
	if h.Args[4] != 0 {
		accesses = append(accesses, child.Access{Kind: child.Keep, Arg: 4, Size: timeoutSize})
	}
	x.add(h, a, accesses...)
}

func (x *forecaster) addPoll(h *habit) {
	var all [len(h.input)]pollRequest
	requests, asked := all[:h.Args[1]], child.Bytes(h.input[:h.Args[1]])
	copy(child.Bytes(requests), asked)
	x.watches = x.watches[:0]
	for _, q := range requests {
		if !x.watchDescriptor(int(q.fd), uint32(q.events)|alwaysReported) {
			return
		}
	}
	for state, a := range x.states(0) {
		for i := range requests {
			requests[i].revents = uint16(x.watches[i].raised(state))
			a.Result += int64(bitIf(requests[i].revents != 0, 1))
		}
		if doesNotWait := h.checked&arg2 != 0; a.Result > 0 || doesNotWait {
			x.add(h, &a, child.Access{Kind: child.Expect, Bytes: asked}, child.Access{Kind: child.Put, Bytes: child.Bytes(requests)})
		}
	}
}
