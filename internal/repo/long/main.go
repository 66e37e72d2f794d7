package main

import (
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"
)

//go:embed prelude.sh
var prelude string

func main() {
	budget := flag.Duration("for", 30*time.Minute, "start only rows that should end within this `time`, but at least one; 0 starts none")
	pattern := flag.String("rows", "", "run only the rows whose names match this `regexp`")
	listsPackages := flag.Bool("packages", false, "only print the packages of Debian that the rows need, and this machine lacks")
	flag.Parse()
	rows, err := selectRows(table, *pattern)
	if err == nil && *listsPackages {
		fmt.Println(strings.Join(missingPackages(rows), " "))
	} else if err == nil {
		err = runner{out: os.Stdout, recordFile: "internal/repo/long/record.json", prelude: prelude}.run(rows, *budget)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "long:", err)
		os.Exit(1)
	}
}

func selectRows(all []row, pattern string) ([]row, error) {
	name, err := regexp.Compile(pattern)
	if err != nil {
		return nil, fmt.Errorf("ROWS: %w", err)
	}
	rows := slices.DeleteFunc(slices.Clone(all), func(r row) bool { return !name.MatchString(r.name) })
	if len(rows) == 0 {
		return nil, fmt.Errorf("ROWS: no row matches %q; make long FOR=0 lists them", pattern)
	}
	return rows, nil
}

type runner struct {
	out        io.Writer
	recordFile string
	prelude    string
}

// run fails if a row has failed in this call, or if there was time and none could run.
func (r runner) run(rows []row, budget time.Duration) error {
	known, err := readRecord(r.recordFile)
	if err != nil {
		return err
	}
	var ran, failed []string
	deadline := time.Now().Add(budget)
	for _, next := range known.schedule(rows) {
		fits := known.duration(next) <= time.Until(deadline)
		if budget <= 0 || len(next.missing()) > 0 || len(ran) > 0 && !fits {
			continue
		}
		if known[next.name], err = r.execute(next); err != nil {
			return err
		}
		if err := known.write(r.recordFile); err != nil {
			return err
		}
		ran = append(ran, next.name)
		if !known[next.name].Passed {
			failed = append(failed, next.name)
		}
	}
	known.print(r.out, rows)
	switch {
	case len(failed) > 0:
		return fmt.Errorf("these rows have failed: %s", strings.Join(failed, ", "))
	case budget > 0 && len(ran) == 0:
		return errors.New("no row could run: install what they need")
	}
	return nil
}

// execute returns an error only if the row could not start. Ctrl-C ends this program too, so an interrupted row stays due.
func (r runner) execute(next row) (result, error) {
	commit, err := exec.Command("git", "rev-parse", "--short=8", "HEAD").Output()
	if err != nil {
		return result{}, fmt.Errorf("git rev-parse: %w", err)
	}
	fmt.Fprintf(r.out, "== %s: started\n", next.name)
	start := time.Now()
	c := exec.Command("bash", "-euo", "pipefail", "-c", r.prelude+"\n"+next.script)
	c.Stdout, c.Stderr = r.out, r.out
	if err := c.Run(); c.ProcessState == nil {
		return result{}, err
	}
	done := result{
		Passed: c.ProcessState.Success(), Commit: strings.TrimSpace(string(commit)), Started: start.UTC().Truncate(time.Second),
		Seconds: int(time.Since(start).Seconds()), CPUSeconds: int((c.ProcessState.UserTime() + c.ProcessState.SystemTime()).Seconds()),
	}
	fmt.Fprintf(r.out, "== %s: %s, in %d s and %d CPU s\n", next.name, done.word(), done.Seconds, done.CPUSeconds)
	return done, nil
}
