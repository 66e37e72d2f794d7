package main

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// saveOutput writes the output and the log files of a run's real processes into its directory.
func saveOutput(o *outcome.Outcome, dir string) error {
	dir = filepath.Join(dir, reports.OutputDir)
	if o.History == nil || len(o.History.Files) == 0 {
		return nil
	}
	root, err := emptyRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	for _, f := range o.History.Files {
		if err := writeBelow(root, f.Name, f.Content); isFull(err) || err != nil && !strings.Contains(f.Name, "/") { // a log's name may be too long here
			return err
		}
	}
	if end := o.History.End; end != nil {
		for process, host := range end.HostNames {
			file := trap.Host{Name: history.ClientName(process)}.FileName()
			alias(root, file, host)
			alias(root, file+".log", host+".log")
		}
	}
	return nil
}

func isFull(err error) bool { return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) }

// alias gives a file that is named for a host's number a second name, after the host's own.
func alias(root *os.Root, file, name string) {
	if _, err := root.Stat(file); err == nil && name != "" {
		_ = root.Symlink(file, name) // some file systems have no links, and the file is there without one
	}
}

// emptyRoot replaces a directory with an empty one, which no path can leave.
func emptyRoot(dir string) (*os.Root, error) {
	if err := os.RemoveAll(dir); err != nil {
		return nil, err
	}
	if err := os.Mkdir(dir, 0o777); err != nil {
		return nil, err
	}
	return os.OpenRoot(dir)
}

// writeBelow writes a plain file, whatever mode the program gave it. The name has slashes.
func writeBelow(root *os.Root, name string, content []byte) error {
	err := cmp.Or(root.MkdirAll(path.Dir(name), 0o777), root.WriteFile(name, content, 0o666))
	if isFull(err) {
		root.Remove(name)
	}
	return ownfiles.WriteError(filepath.Join(root.Name(), name), err)
}

// outputFiles lists what saveOutput has written, relative to the directory. The output of processes comes before their log files.
func outputFiles(dir string) (all []string) {
	_ = fs.WalkDir(os.DirFS(dir), reports.OutputDir, func(name string, e fs.DirEntry, err error) error { // most findings have none
		if err == nil && e.Type().IsRegular() {
			all = append(all, name)
		}
		return nil
	})
	sorting.Stable(all, func(a, b string) int { return min(strings.Count(a, "/"), 2) - min(strings.Count(b, "/"), 2) })
	return all
}
