package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// maxAttempts bounds how often a hunt starts again after a finding that its case does not list.
const maxAttempts = 3

// measurement runs cases.
type measurement struct {
	hunt              func(request) (result, error)
	seeds, fixedSeeds int
}

// search is what the hunts of one target showed.
type search struct {
	result               // of the last hunt
	found       bool     // that result is the wanted finding
	unexplained []string // signatures that are neither wanted nor listed as other defects
	err         error
}

// search hunts until a finding matches one of the wanted patterns, or the seeds pass. It accepts any other finding and
// starts again, as a user would, but that finding is a problem: it is a false positive or a defect that nobody has confirmed.
func (m measurement) search(label string, t target, seeds int, want []string) (s search) {
	var accept []string
	for _, d := range t.others {
		accept = append(accept, d.patterns...)
	}
	for attempt := 1; attempt <= maxAttempts; attempt++ {
		s.result, s.err = m.hunt(request{fmt.Sprintf("%s-%d", label, attempt), t.release, t.test, seeds, slices.Concat(accept, s.unexplained)})
		if s.found = matchesAny(want, s.signature); s.found || s.signature == "" || s.err != nil {
			break
		}
		s.unexplained = append(s.unexplained, s.signature)
	}
	return s
}

func (s search) problems(name string) error {
	var all []error
	if s.err != nil {
		all = append(all, fmt.Errorf("%s: %w", name, s.err))
	}
	for _, signature := range s.unexplained {
		all = append(all, fmt.Errorf("%s: unexplained finding %q", name, signature))
	}
	return errors.Join(all...)
}

func ruleOf(signature string) string {
	rule, _, _ := strings.Cut(signature, ": ")
	return rule
}

func matchesAny(patterns []string, signature string) bool {
	return slices.ContainsFunc(patterns, func(p string) bool { return outcome.Matches(p, ruleOf(signature), signature) })
}
