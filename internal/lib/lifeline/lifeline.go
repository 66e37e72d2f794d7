package lifeline

import (
	"bytes"
	"context"
	"os/exec"
)

// Start starts a command that is killed when this process ends. Call release after the command has been waited for.
func Start(c *exec.Cmd) (release func(), err error) { return start(c, false) }

// Run runs a command in a process group of its own, which is killed when this process ends. Ctrl-C does not reach the group.
func Run(c *exec.Cmd) error {
	release, err := start(c, true)
	if err != nil {
		return err
	}
	defer release()
	return c.Wait()
}

// StartGroup is Start for a command in a process group of its own. Release also kills what the command has left running there.
func StartGroup(c *exec.Cmd) (release func(), err error) {
	disarm, err := start(c, true)
	if err != nil {
		return nil, err
	}
	return func() {
		killGroup(c.Process)
		disarm()
	}, nil
}

// RunUntil is Run, and kills the group when ctx ends.
func RunUntil(ctx context.Context, c *exec.Cmd) error {
	release, err := start(c, true)
	if err != nil {
		return err
	}
	defer release()
	defer context.AfterFunc(ctx, func() { killGroup(c.Process) })()
	return c.Wait()
}

// CombinedOutput is Run, and returns the command's standard output and standard error.
func CombinedOutput(c *exec.Cmd) ([]byte, error) {
	var out bytes.Buffer
	c.Stdout, c.Stderr = &out, &out
	err := Run(c)
	return out.Bytes(), err
}

// RunInForeground is Run for a command that handles Ctrl-C itself. The first interrupt goes to its group and does not end
// this process. The second does.
func RunInForeground(c *exec.Cmd) error {
	signals, stop := catchSignals()
	defer stop()
	release, err := start(c, true)
	if err != nil {
		return err
	}
	defer release()
	ended := make(chan error, 1)
	go func() { ended <- c.Wait() }()
	for {
		select {
		case err := <-ended:
			return err
		case s := <-signals:
			passOn(s, c.Process.Pid)
		}
	}
}
