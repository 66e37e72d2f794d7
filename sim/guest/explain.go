package guest

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
)

// explain says why virtual time cannot pass, from a few snapshots of the programs' goroutines.
func (b *Bubble) explain(samples [][]goroutine, patience time.Duration) *StuckError {
	lasting := lasting(samples)
	if g, ok := first(slices.Concat(samples...), yields); ok && slices.ContainsFunc(lasting, spins) {
		return explainSpinWait(g)
	}
	if g, ok := first(lasting, spins); ok {
		return &StuckError{Loop: b.findLoop(samples), Report: fmt.Sprintf("%s spins without blocking, so virtual time cannot pass. "+
			"Let it wait for what it polls (a channel, a watch), or sleep between two tries.", g.culprit().place())}
	}
	if g, ok := first(lasting, waitsForMutex); ok && !g.durable {
		return explainMutex(g, lasting)
	}
	if g, ok := first(lasting, waitsOutside); ok {
		return &StuckError{Report: fmt.Sprintf("%s waits (%s) for something outside the simulation, which virtual time cannot bring. "+
			"Give the program the simulated connection (Dial), and let it make its channels itself.", g.culprit().place(), g.state)}
	}
	return &StuckError{Loop: b.findLoop(samples), Report: fmt.Sprintf("the programs kept waking each other for %v of real time without virtual time reaching the next event: "+
		"look for a timer of nearly no duration. They were at: %s", patience, strings.Join(places(samples[len(samples)-1]), "; "))}
}

func yields(g goroutine) bool {
	return len(g.frames) > 1 && g.frames[0].function == "runtime.Gosched" && !g.frames[1].ours()
}

// explainSpinWait does not call it a busy loop: a goroutine that yields waits for something on purpose, such as a reply,
// and in real time that may come within microseconds.
func explainSpinWait(g goroutine) *StuckError {
	l := history.Limit{
		Kind: history.Unsupported, Stack: sites(g.frames[1:]),
		Cause:  "a goroutine waits in a loop that calls runtime.Gosched, and virtual time cannot pass until it blocks",
		Remedy: "let it block or sleep, or avoid that call",
	}
	return &StuckError{Report: g.culprit().place() + ": " + l.Cause, limit: l}
}

// explainEarly returns an error only for what needs no patience: a wait for a mutex while no goroutine can run, or a busy
// loop that is known already.
func (b *Bubble) explainEarly(turn uint64, known func(*Loop) bool, patience time.Duration) *StuckError {
	if known != nil {
		if err := b.explain(b.turn.samples(turn, loopSamples), patience); err.Loop != nil && known(err.Loop) {
			return err
		}
	}
	if Exact { // a mutex stops nobody but its waiter there
		return nil
	}
	samples := b.turn.samples(turn, blockedSamples)
	if slices.ContainsFunc(slices.Concat(samples...), func(g goroutine) bool { return !g.durable && !waitsForMutex(g) }) {
		return nil
	}
	if g, ok := first(lasting(samples), waitsForMutex); ok {
		if err := explainMutex(g, lasting(samples)); err.NeedsTierB {
			return err
		}
	}
	return nil
}

// findLoop returns nil if no goroutine of a program was seen running.
func (b *Bubble) findLoop(samples [][]goroutine) *Loop {
	seen := spinner(samples)
	if seen == nil {
		return nil
	}
	var stacks [][]frame
	for _, g := range seen {
		stacks = append(stacks, g.frames)
	}
	loop := &Loop{Stack: loopIn(stacks)}
	if p := b.owners(slices.Concat(samples...))[seen[0].id]; p != nil {
		loop.Client = p.spec.Index
	}
	if len(loop.Stack) == 0 {
		return nil
	}
	return loop
}

// lasting returns the goroutines of the last snapshot that were in the same state in all.
func lasting(samples [][]goroutine) []goroutine {
	last := slices.Clone(samples[len(samples)-1])
	for _, s := range samples {
		last = slices.DeleteFunc(last, func(g goroutine) bool {
			return !slices.ContainsFunc(s, func(h goroutine) bool {
				return g.id == h.id && (g.state == h.state || spins(g) && spins(h))
			})
		})
	}
	return last
}

func first(list []goroutine, is func(goroutine) bool) (goroutine, bool) {
	if i := slices.IndexFunc(list, is); i >= 0 {
		return list[i], true
	}
	return goroutine{}, false
}

// spins reports whether a goroutine could run on. One that has just been woken from a sleep
// could, too, but it does wait, however shortly.
func spins(g goroutine) bool {
	woken := len(g.frames) > 0 && g.frames[0].function == "time.Sleep"
	return g.state == "running" || g.state == "runnable" && !woken
}

// waitsOutside reports whether a goroutine waits for what no other of its bubble can bring. One that was woken just
// now waits for a processor, in however many snapshots.
func waitsOutside(g goroutine) bool { return !g.durable && g.state != "runnable" }

func waitsForMutex(g goroutine) bool {
	return strings.HasPrefix(g.state, "sync.Mutex.") || strings.HasPrefix(g.state, "sync.RWMutex.")
}

func places(list []goroutine) (out []string) {
	for _, g := range list {
		out = append(out, g.culprit().place())
	}
	return out
}

// explainMutex is for tier A. If the holder is blocked, the program may well be correct: the holder would go on when
// virtual time passes.
func explainMutex(waiter goroutine, all []goroutine) *StuckError {
	holder, found := findHolder(waiter, all)
	return &StuckError{NeedsTierB: found, Report: fmt.Sprintf("%s waits for a mutex, %s. On the stock Go runtime virtual time cannot pass while a goroutine waits for a mutex. "+
		"The deterministic runtime can run this. Release the mutex before the blocking call to run it in both.", waiter.culprit().place(), holder)}
}

// findHolder guesses who holds the mutex: a goroutine, blocked elsewhere, that is further on in the waiter's own
// function; else one that has the mutex, or the struct it is in, as an argument; else one in the same
// method set; else one in the same file.
func findHolder(waiter goroutine, all []goroutine) (text string, found bool) {
	best, close, holder, at := 0, 0, goroutine{}, frame{}
	for _, g := range all {
		if g.id == waiter.id || waitsForMutex(g) {
			continue
		}
		score, f := likeness(waiter, g)
		if score >= nearAddress {
			close++
		}
		if score > best {
			best, holder, at = score, g, f
		}
	}
	switch {
	case best == 0:
		return "whose holder could not be found", false
	case close == 1 || best == sameCall:
		return fmt.Sprintf("held by a goroutine that waits (%s) at %s", holder.state, at.place()), true
	}
	return fmt.Sprintf("most likely held by a goroutine that waits (%s) at %s", holder.state, at.place()), true
}

// How well a goroutine fits as the holder.
const (
	sameFile = 1 + iota
	sameMethods
	nearAddress
	sameAddress
	sameCall // as when two goroutines call one sync.Once
)

// likeness returns the best fit among the frames of g, and that frame.
func likeness(waiter, g goroutine) (best int, at frame) {
	for _, f := range g.frames {
		if f.ours() {
			continue
		}
		s := f.likeness(waiter.culprit(), mutexAddress(waiter))
		if f.function == waiter.culprit().function && (s >= nearAddress || inOnce(waiter) && inOnce(g)) {
			s = sameCall
		}
		if s > best {
			best, at = s, f
		}
	}
	return best, at
}

func inOnce(g goroutine) bool {
	return slices.ContainsFunc(g.frames, func(f frame) bool { return f.function == "sync.(*Once).doSlow" })
}

func (f frame) likeness(waiter frame, mutex uint64) int {
	score := 0
	if f.file == waiter.file {
		score = sameFile
	}
	if methodSet(f.function) == methodSet(waiter.function) {
		score = sameMethods
	}
	for _, a := range f.args {
		switch {
		case a < maxSmallNumber:
		case a == mutex || slices.Contains(waiter.args, a):
			return sameAddress
		case a < mutex && mutex-a < maxStruct:
			score = nearAddress
		}
	}
	return score
}

// An argument above the first is an address, not a number; a mutex within the second of
// one is in the same struct.
const (
	maxSmallNumber = 1 << 20
	maxStruct      = 1 << 10
)

// mutexAddress is 0 if it was not printed.
func mutexAddress(g goroutine) uint64 {
	for _, f := range g.frames {
		if strings.HasSuffix(f.function, "utex).lockSlow") && len(f.args) > 0 {
			return f.args[0]
		}
	}
	return 0
}

// methodSet is the receiver's type with its package, or the function that a closure is in.
func methodSet(function string) string {
	dir, name := filepath.Split(function)
	if i := strings.Index(name, ")."); i >= 0 {
		return dir + name[:i]
	}
	if parts := strings.Split(name, "."); len(parts) > 2 {
		return dir + strings.Join(parts[:2], ".")
	}
	return function
}
