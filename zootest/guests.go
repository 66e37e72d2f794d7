package zootest

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/wire"
)

// Writes adds a background writer, so that a test of a watcher needs none of its own. It creates the node and its parents before the
// programs start, and then keeps setting its data, often twice within milliseconds. No fault selects the writer. If a program has
// declared a view, the writer makes a last change after the faults, to see whether the program still follows.
func Writes(path string) Option { return writes(scenarios.Write{Path: wire.Path(path)}) }

// WritesChildren is Writes for the children of a node: the writer creates, changes and deletes child-0 to child-3.
func WritesChildren(path string) Option {
	return writes(scenarios.Write{Path: wire.Path(path), Children: true})
}

// hasOtherService reports whether the servers of the world are not ZooKeeper's.
func (h *goTest) hasOtherService() bool {
	s := h.scenario.Service
	return s != nil && s.Name != "" && s.Name != scenarios.ZooKeeper().Name
}

func writes(w scenarios.Write) Option {
	return func(h *goTest) {
		h.t.Helper()
		if err := w.Path.Validate(); err != nil {
			h.t.Fatalf("zootest: Writes: %s", printable.Line(err.Error()))
		}
		if h.hasOtherService() {
			h.t.Fatalf("zootest: Writes needs ZooKeeper, and this world has %s; write from one of its clients", printable.Line(h.scenario.Service.Name))
		}
		checks := &h.scenario.GuestChecks
		checks.Writes = append(slices.Clip(checks.Writes), w)
	}
}

// FailOnKnownDefects also fails the test on the defects of client libraries that only delay. Without it they are notes.
func FailOnKnownDefects() Option { return func(h *goTest) { h.settings.KnownDefects = true } }

// settle sets the times after the faults. A program is stuck if no program has made progress for the patience: the session of a client
// that is gone must first expire, and another client reconnect.
func (w World) settle(s *scenarios.Scenario) {
	patience := max(w.Session+4*time.Second, w.Settle-w.Session)
	s.Settle = max(s.Settle, patience+w.Session)
	s.GuestChecks.Patience, s.GuestChecks.Converge = patience, w.Settle
}

// knownDefects lists those that the runs have shown.
func knownDefects(s hunt.Summary) string {
	var b strings.Builder
	for _, d := range programs.KnownDefects() {
		if n := s.Threats[d.ID]; n > 0 {
			printable.Fprintf(&b, "\nSeen %d times, and not a failure: %s: %s. FailOnKnownDefects makes it one.", n, d.ID, d.Text)
		}
	}
	return b.String()
}
