package store

import (
	"fmt"
	"io"
	"os"
	"time"
)

// progress counts the bytes that are written to it. On a terminal it keeps its line up to date; a log gets the start and the end.
type progress struct {
	to            io.Writer
	activity      string
	isTerminal    bool
	layer, layers int
	bytes         int64
	shown         time.Time
}

func newProgress(to io.Writer, activity string) *progress {
	p := &progress{to: to, activity: activity}
	if f, ok := to.(*os.File); ok {
		info, err := f.Stat()
		p.isTerminal = err == nil && info.Mode()&os.ModeCharDevice != 0
	}
	fmt.Fprint(to, activity)
	return p
}

func (p *progress) Write(b []byte) (int, error) {
	p.bytes += int64(len(b))
	if p.isTerminal && time.Since(p.shown) > 200*time.Millisecond {
		p.show()
	}
	return len(b), nil
}

func (p *progress) show() {
	if p.isTerminal {
		fmt.Fprint(p.to, "\r", p.activity)
	}
	fmt.Fprintf(p.to, ": layer %d of %d, %.1f MB", p.layer, p.layers, float64(p.bytes)/1e6)
	p.shown = time.Now()
}

func (p *progress) end() {
	p.show()
	fmt.Fprintln(p.to)
}
