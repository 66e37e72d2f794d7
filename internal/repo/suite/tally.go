package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

// tally counts tests and subtests.
type tally struct {
	passed, failed int
	skipped        map[string][]string // the tests, by reason
}

// reasons returns the most frequent first.
func (t tally) reasons() []string {
	return slices.SortedFunc(maps.Keys(t.skipped), func(a, b string) int {
		return cmp.Or(len(t.skipped[b])-len(t.skipped[a]), cmp.Compare(a, b))
	})
}

func (t tally) print(out io.Writer) {
	skipped := 0
	for _, tests := range t.skipped {
		skipped += len(tests)
	}
	fmt.Fprintf(out, "\ntests and subtests: %d passed, %d failed, %d skipped\n", t.passed, t.failed, skipped)
	for _, reason := range t.reasons() {
		fmt.Fprintf(out, "%5d skipped: %s\n", len(t.skipped[reason]), reason)
	}
}

// check returns an error for each test whose reason is no line of a file. Lines that begin with # are comments.
func (t tally) check(file string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	expected := map[string]bool{}
	for line := range strings.Lines(string(content)) {
		expected[strings.TrimSpace(line)] = !strings.HasPrefix(line, "#")
	}
	var all []error
	for _, reason := range t.reasons() {
		if expected[reason] {
			continue
		}
		for _, test := range t.skipped[reason] {
			all = append(all, fmt.Errorf("FAIL: %s was skipped for a reason that %s does not list: %s", test, file, reason))
		}
	}
	return errors.Join(all...)
}
