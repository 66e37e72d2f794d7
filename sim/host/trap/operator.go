package trap

import (
	"fmt"
	"slices"
	"syscall"
)

// What an operator does to a running program.

// Signal sends a signal to the program's main process, and reports whether the program runs.
func (g *Guest) Signal(s syscall.Signal) bool {
	if !g.alive || g.host.ended() {
		return false
	}
	g.transcribe(fmt.Sprintf("[simulator] the program is sent signal %d (%v)", int(s), s))
	g.noteRequest()
	g.signalled = append(g.signalled, s)
	g.host.signalMain(s)
	return true
}

// endsOnRequest reports whether an exit follows from an operator's signal: one that asks for it, or one that came before
// the program had installed its handler. A shell reports the latter as 128 and the signal's number.
func (g *Guest) endsOnRequest(how Exit) bool {
	return slices.ContainsFunc(g.signalled, func(s syscall.Signal) bool {
		return s == syscall.SIGTERM || s == syscall.SIGINT || s == syscall.SIGQUIT || how == Exit{Signal: s} || how == Exit{Code: 128 + int(s)}
	})
}

// Explain adds a line of the simulator's to the guest's output. Timelines show it.
func (g *Guest) Explain(text string) { g.explain(text) }
