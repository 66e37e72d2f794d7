//go:build !linux

package lifeline

import (
	"os"
	"os/exec"
	"os/signal"
)

func start(c *exec.Cmd, _ bool) (release func(), err error) { return func() {}, c.Start() }

// killGroup reaches only the leader, because the command has no group of its own here.
func killGroup(leader *os.Process) { leader.Kill() }

func catchSignals() (_ <-chan os.Signal, stop func()) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt)
	return signals, func() { signal.Stop(signals) }
}

// passOn sends nothing: the command shares the terminal's foreground group, and has got the signal too.
func passOn(s os.Signal, _ int) { signal.Reset(s) }
