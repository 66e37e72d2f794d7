package reports

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// Warning is a warning about a test, with the runs of a hunt that had it.
type Warning struct {
	history.Warning
	Scenario string `json:"scenario,omitempty"`
	Runs     int    `json:"runs,omitempty"` // 0: it is about the hunt as a whole
	Seed     string `json:"seed,omitempty"` // of the first of these runs
	// Rare says that too few runs have it to take away the verdict.
	Rare bool `json:"rare,omitempty"`
}

// Result returns what the warning does to the verdict of its test.
func (w Warning) Result() warnings.Result {
	if w.Rare {
		return warnings.Note
	}
	return warnings.ResultOf(w.Kind)
}

// Lines returns the warning for a terminal or a log. The first line lacks the word "warning".
func (w Warning) Lines() []string {
	about := fmt.Sprintf("  Kind:     %s (%s)", oneLine(string(w.Kind)), w.Result().Phrase())
	if w.Scenario != "" {
		about += ", in " + oneLine(w.Scenario)
	}
	if w.Runs > 0 {
		about += fmt.Sprintf("; %s, first seed %s", printable.Count(w.Runs, "run"), oneLine(w.Seed))
	}
	lines := []string{oneLine(w.Message), about}
	if w.Remedy != "" {
		lines = append(lines, "  Remedy:   "+oneLine(w.Remedy))
	}
	return lines
}
