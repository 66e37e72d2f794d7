package main

import (
	"bytes"
	_ "embed"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

//go:embed bugs.yaml
var table []byte

// bug is one report, and the general test that may show it.
type bug struct {
	Name, Report, Summary string
	Blind                 bool     // it is of the blind sample: searchOnce judges it, and it needs no Fixed or Function
	Libraries             []string // Maven's coordinates, pip's requirements or Go's modules, in which VERSION stands for a release
	Affected, Fixed       string
	Sources               []string // the first is the program, or a test of JUnit or Go
	Flags                 []string // for the hunt of a program
	Accept                []string // the rules that other defects break, at which that hunt goes on
	Symptom               pattern  // matches the finding's signature, followed by its message
	Warning               bool     // the symptom is a warning, and no finding
	Function              pattern  // the one that upstream fixed
}

// pattern is a regular expression.
type pattern struct{ *regexp.Regexp }

func (p *pattern) UnmarshalText(text []byte) (err error) {
	p.Regexp, err = regexp.Compile(`(?s)(?:` + string(text) + `)`)
	return err
}

// isNamedIn reports whether a text has a match that is no part of a longer name.
func (p pattern) isNamedIn(text string) bool {
	return regexp.MustCompile(`(^|\W)` + p.String() + `(\W|$)`).MatchString(text)
}

func (b *bug) isPython() bool { return filepath.Ext(b.Sources[0]) == ".py" }

func (b *bug) isJUnit() bool { return strings.HasSuffix(b.Sources[0], "Test.java") }

func (b *bug) class() string { return strings.TrimSuffix(filepath.Base(b.Sources[0]), ".java") }

// bugsNamed returns those bugs, or all if there is no name.
func bugsNamed(names []string) (chosen []*bug, err error) {
	var all []*bug
	decoder := yaml.NewDecoder(bytes.NewReader(table))
	decoder.KnownFields(true)
	if err := decoder.Decode(&all); err != nil {
		return nil, fmt.Errorf("bugs.yaml: %w", err)
	}
	if len(names) == 0 {
		return all, nil
	}
	for _, name := range names {
		i := slices.IndexFunc(all, func(b *bug) bool { return b.Name == name })
		if i < 0 {
			return nil, fmt.Errorf("bugs.yaml has no bug %q", name)
		}
		chosen = append(chosen, all[i])
	}
	return chosen, nil
}
