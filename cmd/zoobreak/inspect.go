package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/inspect"
)

func inspectCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "inspect DIR|FILE|zb1:...", Short: "Step through a finding in the terminal, event by event", Args: cobra.ExactArgs(1),
		Long: `Inspect shows the state of the clients, the servers and the znodes at each event of a finding, as report.html
does. It reads one command per line; "help" lists them. Given a plan, it runs that first.`,
		RunE: func(c *cobra.Command, args []string) error {
			f, err := inspected(c, args[0])
			if err != nil {
				return err
			}
			explainFinding(&f)
			return internal(talk(inspect.Begin(f), c.InOrStdin(), c.OutOrStdout()))
		},
	}
	addTier(c)
	return c
}

// inspected is the finding in a directory, or the one that a plan shows.
func inspected(c *cobra.Command, path string) (f reports.Finding, err error) {
	if info, err := os.Stat(path); hunt.IsLine(path) || err == nil && !info.IsDir() {
		return findingOfPlan(c, path)
	}
	if f, err = hunt.Open(filepath.Clean(path)); err != nil {
		return f, usage("%v", err)
	}
	return f, nil
}

func findingOfPlan(c *cobra.Command, path string) (f reports.Finding, err error) {
	s, err := openSaved(c, path, 1)
	if err != nil {
		return f, err
	}
	defer s.pool.Close()
	x, err := s.replay(c, trial.History|trial.Trace)
	if err != nil {
		return f, err
	}
	o := x.Outcome
	if len(o.Findings()) == 0 {
		return f, exit{exitNothing, "the plan does not fail: there is nothing to inspect"}
	}
	found := hunt.Seen(s.scenario, s.plan, o, hunt.Telling(o.Findings()))
	return found.Report(withPrograms(replayOf(path, s.scenario.Tier()), s.scenario, found.Outcome).String()), nil
}

// talk answers commands, one a line, until one of them is the last.
func talk(w interface {
	Hello() string
	Do(line string) (answer string, over bool)
}, in io.Reader, out io.Writer) error {
	fmt.Fprint(out, w.Hello(), prompt)
	lines := bufio.NewScanner(in)
	for lines.Scan() {
		answer, over := w.Do(lines.Text())
		if over {
			return nil
		}
		fmt.Fprint(out, answer, prompt)
	}
	fmt.Fprintln(out)
	return lines.Err()
}

const prompt = "> "
