package main

import (
	"context"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
)

// savingTime is how long a test whose lifeline is closed may take to save its finding.
const savingTime = 10 * time.Second

// untilStopped returns a context that a signal or the lifeline cancels. A second signal ends the process.
func (t *frameworkTest) untilStopped() (ctx context.Context, stop context.CancelFunc) {
	if isReal() { // a real replay handles signals itself
		ctx, stop = context.WithCancel(t.c.Context())
	} else {
		ctx, stop = signal.NotifyContext(t.c.Context(), os.Interrupt, syscall.SIGTERM)
		context.AfterFunc(ctx, stop)
	}
	if t.test.lifeline {
		go t.watchLifeline(stop)
	}
	return ctx, stop
}

// watchLifeline ends this process with the one that has started it. Workers and checkers have lifelines of their own.
func (t *frameworkTest) watchLifeline(stop func()) {
	_, _ = io.Copy(io.Discard, t.c.InOrStdin()) // an error is an end too
	if t.hasFinding.Load() {
		t.progress.stop() // a write to a closed pipe would end the process
		stop()
		time.Sleep(savingTime)
	}
	os.Exit(exitUnknown)
}

// runSequence runs the plans and the seeds. A test that is stopped reports its finding, and without one it has no verdict.
func (t *frameworkTest) runSequence(ctx context.Context) error {
	t.sequence.Open = func(r *hunt.Repro) (*scenarios.Scenario, *worker.Pool, error) {
		s, pool, err := t.runner.open(r)
		if err == nil {
			context.AfterFunc(ctx, pool.Interrupt)
		}
		return s, pool, err
	}
	err := t.show(t.sequence.Run(ctx))
	switch r := &t.result; {
	case ctx.Err() == nil:
		return err
	case r.Signature != "":
		r.printf("The hunt was stopped, so this is its best plan so far.\n")
	default:
		r.report.Reset()
		r.conclude(testUndecided, "the hunt was stopped, and has no verdict; it was at: %s", t.progress.current())
	}
	return nil
}
