package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

// record has the last result of each row, by its name. Its file is committed, so that all machines share one round.
type record map[string]result

type result struct {
	Passed     bool      `json:"passed"`
	Commit     string    `json:"commit"`
	Started    time.Time `json:"started"`
	Seconds    int       `json:"seconds"`
	CPUSeconds int       `json:"cpu_seconds"`
}

func (r result) word() string {
	if r.Passed {
		return "ok"
	}
	return "FAILED"
}

func readRecord(file string) (record, error) {
	known := record{}
	content, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return known, nil
	}
	if err := cmp.Or(err, json.Unmarshal(content, &known)); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return known, nil
}

func (known record) write(file string) error {
	content, err := json.MarshalIndent(known, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(file, append(content, '\n'), 0o666)
}

// schedule puts the rows that have never run first, and then those that have waited longest. A failed row waits like the others,
// so that it cannot keep them from running.
func (known record) schedule(rows []row) []row {
	return slices.SortedStableFunc(slices.Values(rows), func(a, b row) int { return known[a.name].Started.Compare(known[b.name].Started) })
}

// duration is that of the row's last pass, or else the table's estimate. A failure can come early.
func (known record) duration(r row) time.Duration {
	if last := known[r.name]; last.Passed {
		return time.Duration(last.Seconds) * time.Second
	}
	return time.Duration(r.minutes) * time.Minute
}

// print lists the rows in the order of the next call.
func (known record) print(out io.Writer, rows []row) {
	var passed, failed int
	columns := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(columns, "\nrow\tlast run\tminutes\tCPU s\tmissing here")
	for _, r := range known.schedule(rows) {
		state, cpu := "never", ""
		if last, ran := known[r.name]; ran {
			state, cpu = last.word()+" at "+last.Commit, fmt.Sprint(last.CPUSeconds)
			if last.Passed {
				passed++
			} else {
				failed++
			}
		}
		fmt.Fprintf(columns, "%s\t%s\t%.0f\t%s\t%s\n", r.name, state, known.duration(r).Minutes(), cpu, strings.Join(r.missing(), " "))
	}
	columns.Flush()
	fmt.Fprintf(out, "rows: %d passed, %d failed, %d never run\n", passed, failed, len(rows)-passed-failed)
}
