package hunt

import (
	"bytes"
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/net/pcapng"
	"github.com/zoobreak/zoobreak/reports"
)

// Publish writes the finding's directory under out in one step, so that a reader, or a hunt that is killed, never leaves
// the plan of one version beside the history of another. Complete adds further files to the directory before that step.
func (f *Found) Publish(out string, complete func(staged string) error) (dir string, err error) {
	dir = filepath.Join(out, f.Name())
	if err := cmp.Or(MakeOut(out), ownfiles.Check(dir)); err != nil {
		return "", err
	}
	saved, err := f.replace(dir, complete)
	return saved, ownfiles.WriteError(dir, err)
}

func (f *Found) replace(dir string, complete func(staged string) error) (string, error) {
	staging, err := os.MkdirTemp(filepath.Dir(dir), ownfiles.Prefix+"-saving-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(staging)
	staged := filepath.Join(staging, f.Name())
	if err := f.SaveAs(staging, f.Name()); err != nil {
		return "", err
	}
	f.keepAnalysis(dir, staged)
	if err := complete(staged); err != nil {
		return "", err
	}
	if os.Rename(staged, dir) == nil { // there was none
		return dir, nil
	}
	if err := exchange(staged, dir); err != nil {
		return "", err
	}
	return dir, keepOthers(staged, dir)
}

// ofOneRun are the files of a finding that not every version has, and that would be wrong beside another plan.
var ofOneRun = []string{HistoryFile, TraceFile, pcapng.File, AnalysisFile, reports.OrderPage, reports.OutputDir, "timeline.svg", "timeline.png", "measures.svg", "measures.png"}

// keepAnalysis copies the analysis of the same run. It is lost if that fails, and analyse makes it again.
func (f *Found) keepAnalysis(from, to string) {
	var old reports.Record
	if readJSON(filepath.Join(from, FindingFile), &old) != nil || old.Digest != f.Outcome.Digest {
		return
	}
	for _, name := range []string{AnalysisFile, reports.OrderPage} {
		if b, err := os.ReadFile(filepath.Join(from, name)); err == nil {
			_ = ownfiles.WriteFile(filepath.Join(to, name), b)
		}
	}
}

// keepOthers moves over what else the old directory has, such as a user's notes.
func keepOthers(old, dir string) error {
	entries, err := os.ReadDir(old)
	for _, e := range entries {
		to := filepath.Join(dir, e.Name())
		if _, absent := os.Lstat(to); errors.Is(absent, fs.ErrNotExist) && !slices.Contains(ofOneRun, e.Name()) {
			err = errors.Join(err, os.Rename(filepath.Join(old, e.Name()), to))
		}
	}
	return err
}

// exchangeInSteps swaps two directories where the system cannot do that in one step.
func exchangeInSteps(staged, dir string) error {
	aside := staged + ".old"
	if err := os.Rename(dir, aside); err != nil {
		return err
	}
	if err := os.Rename(staged, dir); err != nil {
		return errors.Join(err, os.Rename(aside, dir))
	}
	return os.Rename(aside, staged)
}

// SavedIn reports whether out has the finding from the same plan and programs already, perhaps shrunk.
func (f *Found) SavedIn(out string) bool {
	dir := filepath.Join(out, f.Name())
	original, _ := os.ReadFile(filepath.Join(dir, OriginalFile))
	var old reports.Record
	return bytes.Equal(original, f.Original.JSON()) && readJSON(filepath.Join(dir, FindingFile), &old) == nil &&
		reflect.DeepEqual(old.Commands, f.commands()) && reflect.DeepEqual(old.Images, f.Scenario.System.Digests())
}
