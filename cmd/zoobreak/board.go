package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
)

// board is where a hunt leaves word of how far it is, beside its findings, for whoever watches it.
type board struct {
	p       *printer // which knows the words for it
	cfg     hunt.Config
	program hunt.Program
	word    reports.Progress
	summary hunt.Summary
	found   []hunt.Told
}

func newBoard(p *printer, cfg hunt.Config, program hunt.Program) *board {
	b := &board{p: p, cfg: cfg, program: program}
	b.word = reports.Progress{State: reports.Running, Doing: "Running seeds", Began: p.started, Verdicts: map[string]int{}, Failing: map[string]int{}}
	for _, s := range cfg.Scenarios {
		b.word.Hunted = append(b.word.Hunted, s.Name+": "+s.Summary)
	}
	return b
}

// progress writes as often as a person wants to see something new. That it cannot harms nobody: the last
// word would say why.
func (b *board) progress(s hunt.Summary) {
	b.summary = s
	b.word.Share = min(1, b.share(time.Since(b.word.Began)))
	if time.Since(b.word.Told) > time.Second/2 {
		b.write()
	}
}

func (b *board) closer(f outcome.Finding, nth, of int) {
	b.word.Doing = fmt.Sprintf("Confirming and shrinking %q, %d of %d", f.Signature, nth, of)
	b.write()
}

func (b *board) end(s hunt.Summary, interrupted bool) error {
	b.summary, b.word.State, b.word.Doing = s, reports.Over, ""
	if interrupted {
		b.word.State = reports.Interrupted
	} else {
		b.word.Share = 1
	}
	return b.write()
}

// write saves the progress for the command ui. A hunt does without that if the directory is missing, or the user has a file of that name.
func (b *board) write() error {
	file := filepath.Join(b.p.dir, reports.ProgressFile)
	if _, err := os.Stat(b.p.dir); errors.Is(err, fs.ErrNotExist) || ownfiles.Check(file) != nil {
		return nil
	}
	s, w := b.summary, &b.word
	w.Told = time.Now()
	w.Runs, w.Speed = s.Runs, b.p.speed(s, w.Told.Sub(w.Began))
	if s.Runs > 0 {
		w.Verdicts, w.Failing = s.Verdicts, s.Failing
		var account strings.Builder
		printSummary(&account, b.program, w.Speed, s, b.found)
		w.Account = strings.TrimSpace(account.String())
	}
	return ownfiles.WriteFile(file, hunt.Encode(w))
}

// share is how much of what was to be run is behind the hunt.
func (b *board) share(past time.Duration) float64 {
	if b.cfg.For > 0 {
		return float64(past) / float64(b.cfg.For)
	}
	return float64(b.summary.Runs) / float64(max(1, b.cfg.Runs()))
}
