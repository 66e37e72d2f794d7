package main

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// testProgress shows what a test is doing. It has its own clock, because one run can take minutes.
type testProgress struct {
	c         *cobra.Command
	began     time.Time
	describe  atomic.Pointer[func() string]
	previewed atomic.Bool
	printing  sync.Mutex
	stop      func() // ends the regular lines
}

// progressLine is its JSON line.
type progressLine struct {
	Type string `json:"type"`
	Text string `json:"text"`
}

func startProgress(c *cobra.Command) *testProgress {
	p := &testProgress{c: c, began: time.Now()}
	p.set("starting")
	p.stop = atGrowingIntervals(5*time.Second, func() { p.announce(p.current()) })
	return p
}

func (p *testProgress) set(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	p.follow(func() string { return text })
}

func (p *testProgress) follow(describe func() string) { p.describe.Store(&describe) }

func (p *testProgress) current() string { return (*p.describe.Load())() }

// announce prints a line at once.
func (p *testProgress) announce(text string) {
	p.print(printable.Sprintf("%s (%.0f s)", text, time.Since(p.began).Seconds()))
}

// preview shows the steps of the first finding that has its lines.
func (p *testProgress) preview(f hunt.Found) {
	if p.previewed.CompareAndSwap(false, true) {
		for _, line := range reports.Preview(f.Report("")) {
			p.print(line)
		}
	}
}

func (p *testProgress) print(text string) {
	p.printing.Lock()
	defer p.printing.Unlock()
	if asJSON(p.c) {
		_ = printJSON(p.c, progressLine{"progress", text}) // the result will meet the same error
	} else {
		fmt.Fprintln(p.c.ErrOrStderr(), text)
	}
}

// follow makes a hunt show its progress and its findings, and end its runs with ctx.
func (t *frameworkTest) follow(ctx context.Context, cfg *hunt.Config) {
	context.AfterFunc(ctx, cfg.Pool.Interrupt)
	status, shrunk := newSearchStatus(*cfg, t.test.framework), ""
	t.progress.follow(status.String)
	cfg.Listen.Progress = func(s hunt.Summary) {
		status.update(s)
		if why := status.takeUnshared(); why != "" {
			t.progress.announce(why)
		}
	}
	cfg.AfterSeeds = t.sequence.Progress
	cfg.Finished = func(f hunt.Found) {
		t.progress.follow(status.String)
		if (cfg.KeepGoing || cfg.Lists()) && t.sequence.IsNews(f) { // otherwise another finding may be reported in its place
			t.announce(f)
			t.progress.preview(f)
		}
	}
	cfg.Located = func(f hunt.Found) {
		if t.sequence.IsNews(f) {
			t.announce(f)
			t.progress.preview(f)
		}
	}
	t.sequence.Failing = func(f hunt.Found) {
		if ctx.Err() == nil { // otherwise the result follows at once
			f.Notes = []string{"It was saved as it was found, before shrinking."}
			t.announce(f)
		}
	}
	cfg.Listen.Closer = func(f outcome.Finding, _, _ int) {
		shrunk = f.Signature
		t.progress.set("found %q; shrinking and confirming it", shrunk)
	}
	cfg.Listen.Shrinking = func(s reports.ShrinkStep) {
		t.progress.set("found %q; shrinking and confirming it: after %s, the plan has %s", shrunk, count(s.Runs, "run"), s.Size)
	}
}

// announce writes the report of a finding as it is now, because shrinking and the rest of the hunt can take minutes.
func (t *frameworkTest) announce(f hunt.Found) {
	t.hasFinding.Store(true)
	dir, err := t.save(f, "", t.out)
	if err != nil { // saving the shrunk finding reports why
		dir = ""
	}
	t.progress.announce(sighting(f, t.test.shownPath(dir)))
}
