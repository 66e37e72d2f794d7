package main

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/sim/exact/overlay"
)

// statusLine shows the state of something slow. On a terminal it rewrites one line. In a log it adds a line at growing
// intervals, so that a long wait stays a few lines.
type statusLine struct {
	to       io.Writer
	terminal bool
	began    time.Time
	next     time.Duration // after began
	shown    bool
}

func newStatusLine() *statusLine {
	s := &statusLine{to: os.Stderr, terminal: isTerminal(os.Stderr), began: time.Now(), next: 5 * time.Second}
	if s.terminal {
		s.next = time.Second
	}
	return s
}

// show prints the text if it is time to.
func (s *statusLine) show(now time.Time, text func(elapsed time.Duration) string) {
	elapsed := now.Sub(s.began)
	switch {
	case elapsed < s.next:
		return
	case s.terminal:
		fmt.Fprint(s.to, text(elapsed), "\033[K\r")
		s.next = elapsed + 200*time.Millisecond
	default:
		fmt.Fprintln(s.to, text(elapsed))
		s.next = elapsed + min(3*elapsed, 5*time.Minute) // CI systems end a job that is silent for ten
	}
	s.shown = true
}

// clear frees a terminal's line for other output.
func (s *statusLine) clear() {
	if s.terminal && s.shown {
		fmt.Fprint(s.to, "\033[K")
	}
}

// buildProgress counts the packages that go build -v names, one a line. A build that the cache makes quick shows nothing.
type buildProgress struct {
	what string
	stop chan struct{}

	mu       sync.Mutex
	line     *statusLine
	packages int
}

// watchBuild shows progress until done is called. It has a timer, because one large package or the linker can be silent for long.
func watchBuild(what string) *buildProgress {
	b := &buildProgress{what: what, line: newStatusLine(), stop: make(chan struct{})}
	go func() {
		tick := time.NewTicker(250 * time.Millisecond)
		defer tick.Stop()
		for {
			select {
			case now := <-tick.C:
				b.show(now)
			case <-b.stop:
				return
			}
		}
	}()
	return b
}

func (b *buildProgress) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.packages += bytes.Count(p, []byte("\n"))
	return len(p), nil
}

func (b *buildProgress) show(now time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.packages > 0 {
		b.line.show(now, func(elapsed time.Duration) string {
			return fmt.Sprintf("zoobreak: building %s: %s in %.0fs", b.what, count(b.packages, "package"), elapsed.Seconds())
		})
	}
}

// restart counts time from now.
func (b *buildProgress) restart() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.line = newStatusLine()
}

func (b *buildProgress) done() {
	b.stop <- struct{}{} // unbuffered: nothing is shown after this
	b.line.clear()
}

// prebuild compiles the simulator and the standard library for tier B, with progress. That is most of a first go test,
// which would do it in silence. Errors are left for go test to report.
func prebuild(t *overlay.Toolchain, dir string, build cmdline.Build) {
	c := t.Command(dir, append(append([]string{"build"}, build.Args()...), "-v", self.Module+"/zootest")...)
	c.Env = append(c.Env, "GOPROXY=off") // the module may not use zootest at all
	progress := watchBuild("the deterministic runtime")
	defer progress.done()
	c.Stderr = progress
	lifeline.Run(c)
}
