package record

import (
	"fmt"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Attempt begins a call that may fail only because of a fault.
type Attempt struct {
	Name     string
	ShowsEnd bool // see recorded.Statement
	began    clock.Instant
}

// AttemptEnded ends that call.
type AttemptEnded struct {
	Attempt *Attempt
	Failed  bool
	Error   string
}

// AttemptLeft says that a call has ended without a result.
type AttemptLeft struct{ Attempt *Attempt }

// maxErrorLength is how many characters of a call's error the history keeps.
const maxErrorLength = 500

func (a *Attempt) apply(r *Recorder) {
	a.began = r.cfg.Kernel.Now()
	if r.succeeding[a.Name] && r.cfg.Log.FewerStarts {
		return
	}
	start := a.fact(factkind.AttemptBegan, "")
	start.Guest.Statement.ShowsEnd = a.ShowsEnd
	start.apply(r)
}

func (e AttemptLeft) apply(r *Recorder) { e.Attempt.fact(factkind.AttemptLeft, "").apply(r) }

func (e AttemptEnded) apply(r *Recorder) {
	kind := factkind.AttemptSucceeded
	if e.Failed {
		kind = factkind.AttemptFailed
	}
	r.succeeding[e.Attempt.Name] = !e.Failed
	e.Attempt.fact(kind, fmt.Sprintf("%.*s", maxErrorLength, e.Error)).apply(r)
}

func (a *Attempt) fact(kind history.FactKind, text string) Fact {
	return Fact{Kind: kind, Guest: &history.Guest{Statement: &recorded.Statement{Name: a.Name}, Since: a.began, Error: text}}
}
