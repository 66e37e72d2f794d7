package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
)

// roomForFinding is about the size of a small finding's directory.
const roomForFinding = 1 << 20

// checkOut says why a finding could not be saved under the output directory. It leaves nothing behind.
func checkOut(out string) error {
	dir := filepath.Clean(out)
	for dir != filepath.Dir(dir) {
		if _, err := os.Lstat(dir); !errors.Is(err, fs.ErrNotExist) {
			break
		}
		dir = filepath.Dir(dir)
	}
	defer ownfiles.KeepTime(dir)()
	probe, err := os.CreateTemp(dir, ownfiles.Prefix+"-")
	if err == nil {
		_, err = probe.Write(make([]byte, roomForFinding))
		err = cmp.Or(err, probe.Close(), os.Remove(probe.Name()))
	}
	if err != nil {
		return fmt.Errorf("--out: %s cannot be written: %w", out, errors.Unwrap(err))
	}
	return nil
}

// showUnsaved prints all of a finding that could not be saved, with a command that needs no file.
func (p *printer) showUnsaved(f hunt.Found) {
	w := p.out
	if p.json {
		w = p.c.ErrOrStderr()
	}
	p.clearProgress()
	line, _ := f.Repro(packageOf(f.Scenario)).Line()
	replay := withPrograms(replayOf(line, f.Scenario.Tier()), f.Scenario, f.Outcome)
	_ = reports.Text(w, f.Report(replay.String())) // the error of saving is the one to report
}
