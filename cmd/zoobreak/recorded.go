package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/checkers/registers"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/jepsen"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/textfile"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// recorded is a history from a file.
type recorded struct {
	file   string
	text   []byte
	log    *history.Log     // nil for a Jepsen history, unless it was converted
	saved  *outcome.Outcome // of the run that recorded it, if the file is a saved run
	jepsen *jepsen.History
	notes  []string // what was guessed or assumed

	strongest isolation.Level // see checkLine
}

func (r *recorded) operations() int {
	if r.jepsen != nil {
		return len(r.jepsen.Ops) + len(r.jepsen.Nemesis)
	}
	return len(r.log.Ops)
}

// ownLine is how a line of our own format begins.
var ownLine = regexp.MustCompile(`^\s*\{\s*"(?i:op|fact|frame|end|initial)"\s*:\s*\{`)

// loadRecorded reads the text of a history.
func loadRecorded(path string) (*recorded, error) {
	file, err := historyPath(path)
	if err != nil {
		return nil, usage("%v", err)
	}
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, usage("%v", err)
	}
	r := &recorded{file: file}
	if r.text, err = textfile.Decode(b); err == nil && len(bytes.TrimSpace(r.text)) == 0 {
		err = errors.New("it is empty")
	}
	if err != nil {
		return nil, usage("%s: %v", file, err)
	}
	return r, nil
}

// parse recognizes the format of the text by its beginning.
func (r *recorded) parse() (err error) {
	switch {
	case ownLine.Match(r.text):
		r.log, err = history.ReadLines(bytes.NewReader(r.text))
	case r.isSaved():
		err = r.readSaved(r.text)
	default:
		r.jepsen, err = jepsen.Read(r.text)
	}
	return err
}

func (r *recorded) isSaved() bool {
	return filepath.Base(r.file) == hunt.OutcomeFile || isOtherJSON(r.text)
}

// isOtherJSON reports whether a text begins with a JSON object that is no operation of Jepsen's.
func isOtherJSON(text []byte) bool {
	var first struct{ Process, F, Value json.RawMessage }
	return bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")) &&
		json.NewDecoder(bytes.NewReader(text)).Decode(&first) == nil && first.Process == nil && first.F == nil && first.Value == nil
}

// historyFiles are the files of a directory that hold its history, the most complete first.
var historyFiles = []string{hunt.OutcomeFile, "history.edn", "history.json", "history.jsonl", "history.txt", "jepsen.log"}

// historyPath finds the history in the directory of a finding, a run or a Jepsen test. In Jepsen's store, the link
// "latest" leads to the last test. Other paths are returned unchanged.
func historyPath(path string) (string, error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return path, nil
	}
	for _, dir := range []string{path, filepath.Join(path, "latest")} {
		for _, name := range historyFiles {
			if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
				return filepath.Join(dir, name), nil
			}
		}
	}
	return "", fmt.Errorf("%s has none of %s; name the directory of one run", path, strings.Join(historyFiles, ", "))
}

// forEverybody returns the checkers that need no scenario. The others must know whether a client acquires a lock or a
// place in a group, how the servers are set up, or that clients look for their nodes.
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

// hasInjectedDataLoss reports whether a fault made the whole ensemble forget committed transactions.
func hasInjectedDataLoss(l *history.Log) bool {
	return slices.ContainsFunc(l.Facts, func(f history.Fact) bool {
		return f.Kind == history.FaultOn && f.Fault != nil && fault.Kind(f.Fault.Kind).LosesData()
	})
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
		err = ownfiles.WriteNamed(file, b.Bytes())
	}
	if err != nil {
		return usage("--out: %v", err)
	}
	if left > 0 {
		fmt.Fprintf(c.ErrOrStderr(), "zoobreak: %d of %d operations are left out of %s: they record packets, not calls\n", left, len(r.log.Ops), file)
	}
	return nil
}
