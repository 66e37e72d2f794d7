package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/registers"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// recorded is a history from a file.
type recorded struct {
	file   string
	log    *history.Log
	saved  *outcome.Outcome // of the run that recorded it, if the file is a saved run
	jepsen bool             // clients are processes there, and have numbers from 0
}

// openRecorded tells by its beginning what a file is. A directory is that of a finding, or of a run.
func openRecorded(file string) (*recorded, error) {
	file = outcomePath(file)
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, usage("%v", err)
	}
	r := &recorded{file: file}
	switch start := bytes.Join(bytes.Fields(b[:min(len(b), 100)]), nil); {
	case len(start) == 0:
		err = errors.New("it is empty")
	case bytes.HasPrefix(start, []byte(`{"op":`)), bytes.HasPrefix(start, []byte(`{"fact":`)), bytes.HasPrefix(start, []byte(`{"frame":`)):
		r.log, err = history.ReadLines(bytes.NewReader(b))
	case bytes.HasPrefix(start, []byte(`{"`)):
		err = r.readSaved(b)
	default:
		r.jepsen = true
		r.log, err = edn.Read(bytes.NewReader(b))
	}
	if err != nil {
		return nil, usage("%s: %v", file, err)
	}
	return r, nil
}

// forEverybody are the checkers whose rules hold whatever system it was. Those of recipes would have to
// know whether what is acquired is a lock or a place in a group; and of the others some how the servers are
// set up, or that clients look for their nodes.
func forEverybody(l *history.Log) (all []checkers.Checker) {
	left := []string{"replies", "liveness", "core-liveness", "phantom"}
	if !slices.ContainsFunc(l.Facts, func(f history.Fact) bool { return f.Kind == history.Applied }) {
		left = append(left, "calls") // it compares what clients were told with what servers have applied
	}
	for _, c := range checkers.All() {
		if !slices.Contains(left, c.Name()) {
			all = append(all, c)
		}
	}
	if len(l.Frames) == 0 { // raw clients use a number for several requests, which no library does
		all = append(all, rulebook.Witness())
	}
	return append(all, registers.Model())
}

// convert writes the history in the notation that the name of a file asks for.
func (r *recorded) convert(c *cobra.Command, file string) error {
	var b bytes.Buffer
	left := 0
	var err error
	if filepath.Ext(file) == ".edn" {
		left, err = edn.Write(&b, r.log)
	} else {
		err = r.log.WriteLines(&b)
	}
	if err == nil {
		err = os.WriteFile(file, b.Bytes(), 0o666)
	}
	if err != nil {
		return usage("--out: %v", err)
	}
	if left > 0 {
		fmt.Fprintf(c.ErrOrStderr(), "zoobreak: %d of %d operations have no place in %s: what clients sent and heard, and not what they wanted\n", left, len(r.log.Ops), file)
	}
	return nil
}
