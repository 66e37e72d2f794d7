package zootest

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/progress"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// progressEvery is the time between two lines about shrinking.
const progressEvery = 5 * time.Second

// quietFor is how long a hunt searches before its first line of progress. Later lines come less and less often, but at
// least every minute. Tests shorten it.
var quietFor = 10 * time.Second

// interrupted is set once Ctrl-C has stopped a hunt. The hunts of later tests then do not begin.
var interrupted atomic.Bool

// interruptGrace is how long runs may go on after Ctrl-C. It is enough to replay a finding of a fast test for its timeline.
var interruptGrace = time.Second

// follow makes a hunt print how many runs it has made and the progress of shrinking.
// Ctrl-C cancels the returned context in place of ending the test binary, so that the result so far is reported. A second
// Ctrl-C ends the binary.
func (h *goTest) follow(ctx context.Context, c *hunt.Config) (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt)
	go func() {
		select {
		case <-signals:
			interrupted.Store(true)
			h.announce("interrupted; reporting the result so far")
			time.AfterFunc(interruptGrace, h.pool.Interrupt)
		case <-ctx.Done():
		}
		signal.Stop(signals)
		cancel()
	}()
	start := time.Now()
	h.shown = start
	hasRun := h.announceLongRun("the first seed")
	c.Listen.Progress = func(s hunt.Summary) {
		hasRun()
		if time.Since(h.shown) >= min(max(quietFor, h.shown.Sub(start)/2), time.Minute) {
			h.shown = time.Now()
			h.announce(searched(*c, s, h.shown.Sub(start)))
		}
	}
	save := c.Listen.Seen
	c.Listen.Seen = func(f hunt.Found) {
		hasRun()
		if _, misused := f.Outcome.Find(misuse); !misused { // a model of the wrong types finds false violations
			save(f)
			h.shown = time.Now()
		}
	}
	c.Listen.Shrinking = func(s reports.ShrinkStep) { h.announceRarely(progress.Shrinking(s, 0)) }
	c.Listen.Finding = h.relayIfInterrupted
	if c.Lists() {
		c.Finished = h.announceWithLine
	}
	return ctx, func() {
		hasRun()
		cancel()
		signal.Stop(signals)
	}
}

// announceLongRun prints lines of progress, less and less often, until stop is called. Stop may be called again.
func (h *goTest) announceLongRun(what string) (stop func()) {
	ended, stop := context.WithCancel(context.Background())
	start, wait := time.Now(), max(quietFor, time.Second)
	go func() {
		for ; ; wait = min(2*wait, time.Minute) {
			select {
			case <-ended.Done():
				return
			case <-time.After(wait):
				h.announce(fmt.Sprintf("%s is still running after %v", what, time.Since(start).Round(time.Second)))
			}
		}
	}()
	return stop
}

// searched describes how far the search has come.
func searched(c hunt.Config, s hunt.Summary, took time.Duration) string {
	took = took.Round(time.Second)
	line := fmt.Sprintf("run %d of %d after %v", s.Runs, c.Runs(), took)
	switch {
	case c.For > 0:
		line = fmt.Sprintf("run %d after %v of %v", s.Runs, took, c.For)
	case uint64(s.Runs) > c.Runs(): // a crash sweep goes on until it is complete
		line = fmt.Sprintf("run %d after %v", s.Runs, took)
	}
	if s.Unknown > 0 {
		line += fmt.Sprintf(", %d undecided", s.Unknown)
	}
	if s.Findings > 0 {
		line += "; looking for other failures"
	} else if c.For == 0 {
		line += progress.Estimate(int(c.Weighed(uint64(s.Runs))), c.Weighed(c.Runs()), took, "-zoobreak.for")
	}
	return line
}

// failInterrupted ends the test of a hunt that Ctrl-C has stopped before any finding, and says which seeds it has run.
func (h *goTest) failInterrupted(c hunt.Config, s hunt.Summary) {
	h.t.Helper()
	line := "interrupted before the first run had ended"
	if s.Runs > 0 {
		seeds := fmt.Sprintf("seeds %d..%d", c.From, c.From+uint64(s.Runs)-1)
		if c.Only != nil {
			seeds = fmt.Sprint("seed ", *c.Only)
		}
		line = fmt.Sprintf("interrupted after run %d, with no failure in %s (%d tested nothing, %d undecided)", s.Runs, seeds, s.Vacuous, s.Unknown)
	}
	if heldBack() {
		h.announce(line)
	}
	h.t.Fatal("zootest: " + line + "\n" + regression.LeftOut(s))
}

// heldBack reports whether the go command holds the test's output back, which it discards after Ctrl-C, and zoobreak test
// can show it instead.
func heldBack() bool { return !testing.Verbose() && progress.Relayed() }

func (h *goTest) announce(line string) {
	progress.Println("zoobreak: " + h.t.Name() + ": " + line)
}

// announceRarely leaves the line out if the last one was printed a moment ago.
func (h *goTest) announceRarely(line string) {
	if time.Since(h.shown) >= progressEvery {
		h.shown = time.Now()
		h.announce(printable.Line(line))
	}
}

func (h *goTest) announceFailure(f hunt.Found) {
	h.announce(fmt.Sprintf("seed %v fails: %s", f.Seed, reports.Finding{Record: reports.Record{Finding: f.Finding}}.Label()))
}

// announceWithLine is for a finding after which the hunt goes on. The first also gets its steps.
func (h *goTest) announceWithLine(f hunt.Found) {
	report := f.Report("")
	at := h.placeOf(report)
	h.announce(printable.Sprintf("%s:%d: %s", at.file, at.line, report.Heading()))
	if !h.previewed && h.test.Fails(f.Finding) {
		h.previewed = true
		for _, line := range reports.Preview(report) {
			progress.Println(line)
		}
	}
}

// relayIfInterrupted shows the report of a finding that the go command would discard.
func (h *goTest) relayIfInterrupted(f hunt.Found) error {
	if !interrupted.Load() || !heldBack() {
		return nil
	}
	var text strings.Builder
	plan, _ := repro(f).Line()
	err := reports.Text(&text, f.Report(h.replayCommand(f.Scenario, plan).String()))
	for line := range strings.Lines(text.String()) {
		progress.Println(strings.TrimSuffix(line, "\n"))
	}
	return err
}
