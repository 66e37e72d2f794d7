package output

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

var (
	// variable matches what differs between two lines from one statement: numbers, times, addresses and ids.
	variable = regexp.MustCompile(`(?:(?:\w*\d\w*|\b[0-9a-f]{8,}\b)[^\pL\d\n]*)+`)
	// dataWords mark a line about damaged or discarded data, which is usually close to the cause.
	dataWords = logline.NewWords(`corrupt|checksum|\bcrc|mismatch|not match|truncat|torn|discard|inconsisten|malformed|missing|no such file|data loss`)
	// connectionWords mark a line about a peer that cannot be reached, which any fault causes.
	connectionWords = regexp.MustCompile(`(?i)connect|\bdial|unreachable|broken pipe|i/o timeout|no route to`)
	// kernelFiles mark a line about a file that a simulated machine lacks, which servers only read for their metrics.
	kernelFiles = regexp.MustCompile(`(?i)\s/(proc|sys)/\S+ no such file`)
)

// Template is equal for entries that differ only in numbers and ids.
func (e *Entry) Template() string { return variable.ReplaceAllString(e.messages(), "#") }

// OfConnection reports whether an entry is about a peer that cannot be reached.
func (e *Entry) OfConnection() bool {
	text := e.messages()
	return connectionWords.MatchString(text) && !dataWords.MatchString(text)
}

// OnlyIn returns the position of the first entry of each template that one history has, and the other does not. It is never nil.
func OnlyIn(log, other *history.Log) []uint64 {
	seen, positions := map[string]bool{}, []uint64{}
	for _, e := range Entries(other) {
		seen[e.Template()] = true
	}
	for _, e := range Entries(log) {
		if t := e.Template(); !seen[t] {
			seen[t], positions = true, append(positions, e.Notes[0].Call)
		}
	}
	return positions
}

// Pick is the first of the entries that have one template.
type Pick struct {
	*Entry
	Repeats int  // later entries with the template, of any process
	Unusual bool // the plan does not print it without its faults
	Serious bool // it is a warning, or worse
	score   int
}

// The parts of a Pick's score, besides its level.
const (
	unusualBonus    = 4
	dataBonus       = 4
	connectionMalus = 4
	leastScore      = 2
)

var levelScores = [...]int{routine: 0, suspect: 2, warning: 3, failure: 4, fatal: 10}

// Notable returns the entries that may show a cause, the most promising first, and the earlier first among equals.
// Unusual is the result of OnlyIn. Unless it is nil, the warnings and errors that it lacks are known to be usual.
func Notable(entries []*Entry, unusual []uint64) (picks []*Pick) {
	byTemplate := map[string]*Pick{}
	for _, e := range entries {
		t := e.Template()
		if p := byTemplate[t]; p != nil {
			p.Repeats++
			continue
		}
		p := &Pick{Entry: e, Unusual: slices.Contains(unusual, e.Notes[0].Call)}
		p.rate(unusual != nil)
		if byTemplate[t] = p; p.score < leastScore {
			continue
		}
		if p.OfClientLibrary() && p.level() < fatal { // it comes after all lines of the program
			p.score -= levelScores[fatal]
		}
		picks = append(picks, p)
	}
	sorting.Stable(picks, func(a, b *Pick) int { return cmp.Compare(b.score, a.score) })
	return picks
}

func (p *Pick) rate(compared bool) {
	l, text := p.level(), p.messages()
	p.score, p.Serious = levelScores[l], l >= warning
	switch {
	case p.Unusual:
		p.score += unusualBonus
	case compared:
		p.score -= unusualBonus / 2
	}
	switch {
	case kernelFiles.MatchString(text):
		p.score -= connectionMalus
	case dataWords.MatchString(text):
		p.score += dataBonus
	case p.OfConnection():
		p.score -= connectionMalus
	}
}
