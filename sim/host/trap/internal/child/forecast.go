//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"errors"
	"slices"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// A thread need not stop in a call whose result the simulator has published in a Forecast. It takes the answer, notes the call,
// and runs ahead. At its next real stop the noted calls are replayed: the thread appears to stop in each of them, with the clock
// and the memory that it had then. So the simulator and its tapes see the same calls as without a forecast.
//
// Invariant: a thread that is ahead has got exactly what the simulator then answers, and nothing else has looked at its group or
// changed it. Otherwise Return fails with ErrWrongForecast.

// ErrWrongForecast means that the run is worthless, and must be repeated without forecasts.
var ErrWrongForecast = errors.New("a system call has not gone as forecast")

// The parts of a forecast: see package arch.
type (
	Forecast = arch.Forecast
	Answer   = arch.Answer
	Access   = arch.Access
)

// The kinds of Access, and the limits of a forecast.
const (
	Expect, Keep, Put     = arch.Expect, arch.Keep, arch.Put
	MaxNotes, MaxTransfer = arch.MaxNotes, arch.MaxTransfer
)

// replay is the state of a group one of whose threads is ahead.
type replay struct {
	thread   *Thread // nil if none is
	notes    []arch.Note
	log      []byte
	accesses []notedAccess // of the first note
	isWrong  bool

	// The thread's real stop.
	call    Call
	now     int64
	signals uint64
}

// notedAccess is memory that a noted call has read or written.
type notedAccess struct {
	address   uint64
	bytes     []byte
	isStore   bool
	isChecked bool // the simulator has stored the same
}

func (g *Group) forecast() *Forecast {
	return (*Forecast)(unsafe.Pointer(&g.page[arch.ForecastData-clockCode]))
}

// Forecast returns the one that holds during the thread's next Return, or nil if the thread would not read it. The caller must
// call Return next.
func (t *Thread) Forecast() *Forecast {
	if f := t.Process.group.forecast(); f.IsRead && !t.isAhead && !t.Parked() && len(t.corrections) == 0 {
		return f
	}
	return nil
}

// IsAhead reports whether the thread's Call is a noted one, which it has left behind.
func (t *Thread) IsAhead() bool { return t.isAhead }

// endForecast is called whenever a thread has run, with the error of that. It begins the replay if there are notes.
func (t *Thread) endForecast(err error) error {
	g := t.Process.group
	f := g.forecast()
	noted, logged, hasFaulted := int(f.Noted), int(f.Logged), f.Inside
	f.Calls, f.Noted, f.Logged, f.Inside = 0, 0, 0, false
	switch {
	case noted == 0 && !hasFaulted || errors.Is(err, ErrCalledOff):
		return err
	case err != nil || hasFaulted || noted > len(f.Notes) || logged > len(f.Log): // the program can overwrite the notes
		return ErrWrongForecast
	}
	g.replay = replay{
		thread: t, notes: f.Notes[:noted], log: f.Log[:logged], accesses: g.replay.accesses,
		call: t.Call, now: g.Clock.Now, signals: g.signals,
	}
	t.isAhead = true
	return g.showNote()
}

// showNote lets the thread appear to have stopped in the first noted call.
func (g *Group) showNote() error {
	r, answers := &g.replay, &g.forecast().Answers
	n := &r.notes[0]
	if int(n.Answer) >= len(answers) {
		return ErrWrongForecast
	}
	a := &answers[n.Answer]
	r.thread.Call, g.Clock.Now, r.accesses = n.Call, n.Now, r.accesses[:0]
	for _, x := range a.Operands {
		if x.Kind == 0 {
			break
		}
		size := uint64(x.Size)
		if a.IsStream {
			size = uint64(n.Result)
		}
		if size > uint64(len(r.log)) || int(x.Arg) >= len(n.Args) {
			return ErrWrongForecast
		}
		r.accesses = append(r.accesses, notedAccess{address: n.Args[x.Arg], bytes: r.log[:size], isStore: x.Kind == arch.Put})
		r.log = r.log[size:]
	}
	return nil
}

// checkNote is resume while a thread is ahead.
func (t *Thread) checkNote(answer response) error {
	g := t.Process.group
	r := &g.replay
	isUnchecked := func(x notedAccess) bool { return x.isStore && !x.isChecked }
	if n := &r.notes[0]; r.thread != t || r.isWrong || answer != (response{value: n.Result}) || g.Clock.Now != n.Now ||
		g.signals != r.signals || slices.ContainsFunc(r.accesses, isUnchecked) {
		return ErrWrongForecast
	}
	r.notes = r.notes[1:]
	if len(r.notes) > 0 {
		return g.showNote()
	}
	t.Call, t.isAhead, g.Clock.Now, r.thread = r.call, false, r.now, nil
	return nil
}

// read is Thread.Read during a replay.
func (r *replay) read(t *Thread, address uint64, b []byte) {
	for _, x := range r.accesses {
		if t == r.thread && !x.isStore && x.address == address && len(x.bytes) == len(b) {
			copy(b, x.bytes)
			return
		}
	}
	r.isWrong = true
}

// write is Thread.Write during a replay. The last access to an address has what the call has left there.
func (r *replay) write(t *Thread, address uint64, b []byte) {
	for i := range slices.Backward(r.accesses) {
		if x := &r.accesses[i]; x.address == address {
			x.isChecked = true
			r.isWrong = r.isWrong || t != r.thread || !bytes.Equal(x.bytes, b)
			return
		}
	}
	r.isWrong = true
}

// disturb is called before anything looks at a real process or changes it, other than through read and write.
func (r *replay) disturb() { r.isWrong = r.thread != nil }
