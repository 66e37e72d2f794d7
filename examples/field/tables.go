package main

import (
	"errors"
	"fmt"
	"io"
	"strings"
)

// printReported hunts reported bugs, and prints a Markdown row for each as soon as it is known. A miss is no error.
func (m measurement) printReported(w io.Writer, cases []benchCase) error {
	if len(cases) == 0 {
		return nil
	}
	printHeader(w, "case", "report", "affected", "found", "rule", "seed", "CPU s", "fixed version", fmt.Sprintf("in %d seeds", m.fixedSeeds))
	var problems []error
	found := 0
	for _, c := range cases {
		s := m.search(c.name, c.affected, m.seeds, c.want)
		if s.found {
			found++
		}
		fixed, verdict := "none", ""
		if c.fixed.test != "" {
			fixed, verdict = c.fixed.release.String(), "not run"
			if m.fixedSeeds > 0 {
				f := m.search(c.name+"-fixed", c.fixed, m.fixedSeeds, nil)
				verdict, problems = cleanliness(c.fixed, f), append(problems, f.problems(c.name+", fixed"))
			}
		}
		problems = append(problems, s.problems(c.name))
		rule, seed := finding(s)
		printRow(w, c.name, c.report.link(), c.affected.release.String(), yesOrNo(s), rule, seed, cpu(s), fixed, verdict)
	}
	fmt.Fprintf(w, "\nFound within %d seeds: %d of %d (%d %%).\n\n", m.seeds, found, len(cases), 100*found/len(cases))
	return errors.Join(problems...)
}

// printNewest hunts newest releases. A row that wants no finding is a control, which must be clean.
func (m measurement) printNewest(w io.Writer, cases []benchCase) error {
	if len(cases) == 0 {
		return nil
	}
	printHeader(w, "hunt", "release", "result", "rule", "seed", "CPU s")
	var problems []error
	for _, c := range cases {
		s := m.search(c.name, c.affected, m.seeds, c.want)
		verdict := cleanliness(c.affected, s)
		if s.found {
			verdict = fmt.Sprintf("[defect](DEFECTS.md#%s)", c.name)
		} else if len(c.want) > 0 && s.problems(c.name) == nil {
			verdict = fmt.Sprintf("not found in %d seeds", m.seeds)
		}
		problems = append(problems, s.problems(c.name))
		rule, seed := finding(s)
		printRow(w, c.name, c.affected.release.String(), verdict, rule, seed, cpu(s))
	}
	return errors.Join(problems...)
}

// printReplays runs the tests that have a plan. Unlike in a hunt, a miss is an error.
func (m measurement) printReplays(w io.Writer, cases []benchCase) error {
	if len(cases) == 0 {
		return nil
	}
	fmt.Fprintln(w)
	printHeader(w, "plan", "release", "shows its defect")
	var problems []error
	for _, c := range cases {
		s := m.search(c.name+"-plan", c.affected, 1, c.want)
		if !s.found {
			problems = append(problems, fmt.Errorf("%s: %s does not show its defect", c.name, c.affected.test))
		}
		problems = append(problems, s.problems(c.name+", plan"))
		printRow(w, c.name, c.affected.release.String(), yesOrNo(s))
	}
	return errors.Join(problems...)
}

func yesOrNo(s search) string {
	switch {
	case s.err != nil:
		return "**error**"
	case s.found:
		return "yes"
	}
	return "**no**"
}

func finding(s search) (rule, seed string) {
	if !s.found {
		return "", ""
	}
	return "`" + ruleOf(s.signature) + "`", s.seed
}

func cpu(s search) string { return fmt.Sprintf("%.1f", s.cpu.Seconds()) }

func cleanliness(t target, s search) string {
	switch {
	case s.err != nil:
		return "**error**"
	case len(s.unexplained) > 0:
		return "**fails: " + ruleOf(s.unexplained[0]) + "**"
	case len(t.others) == 0:
		return "clean"
	}
	var names []string
	for _, d := range t.others {
		names = append(names, d.name)
	}
	return "clean except " + strings.Join(names, ", ")
}

func printHeader(w io.Writer, columns ...string) {
	printRow(w, columns...)
	fmt.Fprintln(w, strings.Repeat("|---", len(columns))+"|")
}

func printRow(w io.Writer, cells ...string) {
	fmt.Fprintln(w, "|", strings.Join(cells, " | "), "|")
}
