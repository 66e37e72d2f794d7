package memlimit

import (
	"bytes"
	"io"
	"os/exec"
	"regexp"
	"syscall"

	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
)

// Try runs a Go program, and reports whether it has run out of memory. It then withholds the runtime's report from c.Stderr.
// The error is that of c.Wait.
func Try(c *exec.Cmd) (exhausted bool, err error) {
	stderr := &crashFilter{to: c.Stderr}
	c.Stderr = stderr
	err = lifeline.RunInForeground(c)
	if c.ProcessState == nil {
		return false, err
	}
	// A control group enforces its limit with SIGKILL.
	if status, ok := c.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signal() == syscall.SIGKILL {
		return true, err
	}
	const exitOfFatalError = 2
	if c.ProcessState.ExitCode() == exitOfFatalError && outOfMemory.Match(stderr.report) {
		return true, err
	}
	stderr.to.Write(stderr.report) // there is no other place to report a failure of this
	return false, err
}

var (
	crashBeginning = regexp.MustCompile(`(?m)^(runtime: |runtime/cgo: |fatal error: )`)
	outOfMemory    = regexp.MustCompile(`(?m)^(runtime|runtime/cgo|fatal error): .*(out of memory|cannot allocate memory|pthread_create failed)`)
)

// crashFilter passes output on until Go's runtime begins the report of a crash, and keeps the rest.
type crashFilter struct {
	to     io.Writer
	report []byte
}

func (f *crashFilter) Write(b []byte) (int, error) {
	if f.report != nil {
		f.report = append(f.report, b...)
		return len(b), nil
	}
	passed := b
	if at := crashBeginning.FindIndex(b); at != nil {
		passed, f.report = b[:at[0]], bytes.Clone(b[at[0]:])
	}
	_, err := f.to.Write(passed)
	return len(b), err
}
