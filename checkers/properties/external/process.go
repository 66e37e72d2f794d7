package external

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/history/wordline"
	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
)

// environment is added to that of this process. The protocol has descriptors of its own, so whatever a checker prints is harmless.
// Python must write no cache of bytecode, because the programs under test see the same files.
var environment = []string{"ZOOBREAK_CHECKER_IN=/dev/fd/3", "ZOOBREAK_CHECKER_OUT=/dev/fd/4", "PYTHONDONTWRITEBYTECODE=1"}

// maxLine is far more than a message and its frames need.
const maxLine = 4 << 20

// process is a running checker.
type process struct {
	to, from *os.File
	lines    *bufio.Scanner
	output   tail

	ending atomic.Pointer[error] // how it has ended; set before its pipe ends
	// The watchdog counts down the time that is left. Unlike a deadline, that also works for a caller whose clock is virtual.
	waits   atomic.Bool
	left    atomic.Int64
	allowed time.Duration
	late    atomic.Bool
}

func start(command []string, dir string, watched *reads) (*process, error) {
	in, to, err := os.Pipe()
	if err != nil {
		return nil, fmt.Errorf("cannot start: %w", err)
	}
	from, out, err := os.Pipe()
	if err != nil {
		in.Close()
		to.Close()
		return nil, fmt.Errorf("cannot start: %w", err)
	}
	p := &process{to: to, from: from, lines: bufio.NewScanner(promptReader{from})}
	p.lines.Buffer(nil, maxLine)
	c := exec.Command(command[0], command[1:]...)
	c.Dir, c.ExtraFiles, c.WaitDelay = dir, []*os.File{in, out}, time.Second
	c.Env, c.Stdout, c.Stderr = append(c.Environ(), environment...), &p.output, &p.output
	go func() {
		if watched != nil {
			watched.watchChildren()
		}
		ending := describeEnding(lifeline.Run(c), c.ProcessState)
		p.ending.Store(&ending)
		in.Close()
		out.Close() // only now does a read end, so it finds the exit code and all output
	}()
	go p.watch()
	return p, nil
}

func describeEnding(err error, state *os.ProcessState) error {
	if state == nil {
		return fmt.Errorf("cannot start (%w)", err)
	}
	return fmt.Errorf("ends with %v", state)
}

// limit gives the checker so much time until done is called.
func (p *process) limit(allowed time.Duration) (done func()) {
	p.allowed = allowed
	p.left.Store(int64(allowed))
	p.waits.Store(true)
	return func() { p.waits.Store(false) }
}

func (p *process) watch() {
	const step = 250 * time.Millisecond
	for {
		time.Sleep(step)
		if p.waits.Load() && p.left.Add(-int64(step)) < 0 {
			p.late.Store(true)
			p.disconnect()
			return
		}
	}
}

// disconnect ends a read or write that is under way. A checker that does not exit then is killed when this process ends.
func (p *process) disconnect() {
	p.to.Close()
	p.from.Close()
}

// write has no error, because the next read says better why the checker is gone.
func (p *process) write(words []string) {
	if rest := writePromptly(p.to, []byte(wordline.Join(words...)+"\n")); len(rest) > 0 {
		_, _ = p.to.Write(rest)
	}
}

// promptReader reads the pipe from a checker.
type promptReader struct{ pipe *os.File }

func (r promptReader) Read(b []byte) (int, error) {
	awaitPromptAnswer(r.pipe)
	return r.pipe.Read(b)
}

// read returns the next line, which has at least one word. Its error completes a sentence about the checker.
func (p *process) read() ([]string, error) {
	for p.lines.Scan() {
		words, err := wordline.Split(p.lines.Text())
		if err != nil {
			return nil, fmt.Errorf("sends a bad line (%w)", err)
		}
		if len(words) > 0 {
			return words, nil
		}
	}
	ending := p.ending.Load()
	switch {
	case p.late.Load(): // the watchdog closes the pipes, which may have ended the checker too
		return nil, fmt.Errorf("is busy for more than %v", p.allowed)
	case ending != nil:
		return nil, *ending
	case errors.Is(p.lines.Err(), bufio.ErrTooLong):
		return nil, errors.New("sends a line that is too long")
	}
	return nil, fmt.Errorf("cannot be read (%v)", p.lines.Err())
}

// tail keeps the end of what a checker prints.
type tail struct {
	mu   sync.Mutex
	text []byte
}

const tailBytes, tailLines = 8 << 10, 20

func (t *tail) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = append(t.text, b...)
	if len(t.text) > 2*tailBytes {
		t.text = bytes.Clone(t.text[len(t.text)-tailBytes:])
	}
	return len(b), nil
}

func (t *tail) lines() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	all := strings.FieldsFunc(strings.ToValidUTF8(string(t.text), "?"), func(r rune) bool { return r == '\n' })
	return all[max(0, len(all)-tailLines):]
}
