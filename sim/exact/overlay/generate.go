package overlay

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// UnfitError says that the overlay does not fit a Go release.
type UnfitError struct {
	Release string // "go1.27.5"
	File    string // of the standard library
	Why     error
}

// Error implements error.
func (e *UnfitError) Error() string {
	return fmt.Sprintf("%s is not supported: the deterministic runtime works with %s; select one with GOTOOLCHAIN, as in GOTOOLCHAIN=%s (%s: %v)",
		e.Release, supported(), recommended(), e.File, e.Why)
}

// Unwrap returns why.
func (e *UnfitError) Unwrap() error { return e.Why }

// patch returns the changed files of the standard library, by name. Dir is where the originals are.
// It does not parse them: they may use syntax that is newer than the Go that built this program.
func patch(release, dir string) (map[string][]byte, error) {
	files := additions()
	for _, e := range edits() {
		if err := e.applyTo(files, dir); err != nil {
			return nil, &UnfitError{release, e[0].file, err}
		}
	}
	return files, nil
}

// write puts the files into a new directory, with the list that the go command reads. All is there
// or nothing, also if two write at once.
func write(dir, library string, files map[string][]byte) error {
	if err := os.MkdirAll(filepath.Dir(dir), 0o777); err != nil {
		return err
	}
	draft, err := os.MkdirTemp(filepath.Dir(dir), "draft-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(draft)
	replace := map[string]string{}
	for name, source := range files {
		flat := strings.ReplaceAll(name, "/", "-")
		if err := os.WriteFile(filepath.Join(draft, flat), source, 0o666); err != nil {
			return err
		}
		replace[filepath.Join(library, name)] = filepath.Join(dir, flat)
	}
	list, err := json.MarshalIndent(replacements{replace}, "", "\t")
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(draft, listName), append(list, '\n'), 0o666); err != nil {
		return err
	}
	err = os.Rename(draft, dir)
	if _, made := os.Stat(filepath.Join(dir, listName)); made == nil {
		return nil // by this process, or by another one
	}
	return err
}

// replacements is the content of a file that -overlay names.
type replacements struct{ Replace map[string]string }

func readList(file string) (list replacements, err error) {
	text, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(text, &list)
	}
	return list, err
}

// listName is the file that -overlay names.
const listName = "overlay.json"
