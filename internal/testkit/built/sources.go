package built

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// logSources keeps Go's test cache from reusing this result after an edit of some packages, of those in the same module that they
// import, or of some folders. The cache knows only the files in the log of package testing, which misses all that TestMain and
// other processes read. It must be called after m.Run, which closes that log.
func logSources(module string, packages []string, folders ...string) error {
	log := flag.Lookup("test.testlogfile").Value.String()
	if log == "" { // the result is not cached
		return nil
	}
	names, err := sourcesOf(module, packages)
	for _, folder := range folders {
		err = errors.Join(err, filepath.WalkDir(filepath.Join(module, folder), func(name string, _ fs.DirEntry, err error) error {
			names = append(names, name)
			return err
		}))
	}
	if err != nil {
		return err
	}
	lines, err := os.ReadFile(log)
	if err != nil {
		return err
	}
	for _, name := range names {
		lines = fmt.Appendln(lines, "stat", name)
	}
	return os.WriteFile(log, lines, 0o666)
}

// sourcesOf includes the directories, whose times change when they gain a file.
func sourcesOf(module string, packages []string) ([]string, error) {
	list := exec.Command("go", append([]string{"list", "-C", module, "-deps", "-json=Dir,GoFiles,SFiles,EmbedFiles,Module"}, packages...)...)
	list.Stderr = os.Stderr
	listed, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", list, err)
	}
	names := []string{filepath.Join(module, "go.mod")}
	for decoder := json.NewDecoder(bytes.NewReader(listed)); decoder.More(); {
		var p struct {
			Dir                         string
			GoFiles, SFiles, EmbedFiles []string
			Module                      struct{ Main bool }
		}
		if err := decoder.Decode(&p); err != nil {
			return nil, err
		}
		if !p.Module.Main {
			continue
		}
		for _, file := range slices.Concat([]string{"."}, p.GoFiles, p.SFiles, p.EmbedFiles) {
			names = append(names, filepath.Join(p.Dir, file))
		}
	}
	return names, nil
}
