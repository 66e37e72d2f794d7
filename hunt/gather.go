package hunt

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
)

// Gather copies the findings of the table to out, and from then on knows them there: the shards' directories may go.
// It returns an error for each that stays where it was.
func (r *Result) Gather(out string) (failures []error) {
	told := map[string]bool{}
	for i, f := range r.Findings { // in the order of runs, as for the table
		// Two shards may have given one ID to a defect and to another bug. The later then stays in its shard.
		id := fmt.Sprint(f.Finding.Signature, f.Variant)
		first := !told[id]
		told[id] = true
		if !first || f.Out == "" { // an older result does not say where
			continue
		}
		if err := f.CopyTo(out); err != nil {
			failures = append(failures, fmt.Errorf("%s is not copied from its shard: %w", f.Dir, err))
			continue
		}
		r.Findings[i].Out = out
	}
	return failures
}

// CopyTo brings the finding's directory from where its hunt has left it to out, unless that has it already. It appears
// whole or not at all. What had its name there is of another run, and is put aside with all that somebody has added to it.
func (f Told) CopyTo(out string) error {
	if !filepath.IsLocal(f.Dir) || f.Dir != filepath.Base(f.Dir) || f.Dir == "." {
		return fmt.Errorf("%q is not the name of a finding", f.Dir)
	}
	to := filepath.Join(out, f.Dir)
	if f.keptIn(to) == nil {
		return nil
	}
	from, err := f.locate()
	if err != nil {
		return err
	}
	if err := cmp.Or(MakeOut(out), ownfiles.Check(to)); err != nil {
		return err
	}
	tmp := ownfiles.TempName(to)
	defer os.RemoveAll(tmp)
	if err := os.CopyFS(tmp, os.DirFS(from)); err != nil {
		return fmt.Errorf("copying %s to %s: %w", from, to, err)
	}
	if taken, free := namesOf(to); len(taken) > 0 {
		if err := os.Rename(to, free); err != nil {
			return err
		}
	}
	return os.Rename(tmp, to)
}

// keptIn says why a directory is not that of the finding, if it is not: all runs with its signature have the same name.
func (f Told) keptIn(dir string) error {
	var r reports.Record
	if err := readJSON(filepath.Join(dir, FindingFile), &r); err != nil {
		return err
	}
	if r.Digest != f.Digest {
		return fmt.Errorf("%s is of another run: its digest is %s, not %s", dir, r.Digest, f.Digest)
	}
	return nil
}

// locate returns the finding's directory, which a merge may have put aside.
func (f Told) locate() (string, error) {
	own := filepath.Join(f.Out, f.Dir)
	taken, _ := namesOf(own)
	for _, dir := range taken {
		if f.keptIn(dir) == nil {
			return dir, nil
		}
	}
	return own, f.keptIn(own)
}

// namesOf goes through dir, dir.1, dir.2 and so on, up to the first that is not there.
func namesOf(dir string) (taken []string, free string) {
	for free = dir; ; free = fmt.Sprint(dir, ".", len(taken)) {
		if _, err := os.Lstat(free); err != nil {
			return taken, free
		}
		taken = append(taken, free)
	}
}
