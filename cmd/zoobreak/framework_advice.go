package main

import (
	"errors"
	"path/filepath"
)

// framework is the value of --framework. It is empty for a hunt that the user has typed.
type framework string

// frameworkAdvice says in a framework's own terms how to change a test.
type frameworkAdvice struct {
	accept string // a format with one pattern
}

var adviceOf = map[framework]frameworkAdvice{
	"":       {accept: "let the test accept %q"},
	"junit":  {accept: `add @Accept(value = %q, reason = "why")`},
	"pytest": {accept: "give the marker accept=%q"},
}

func (f *framework) set(name string) error {
	if _, known := adviceOf[framework(name)]; !known {
		return errors.New("it must be junit or pytest")
	}
	*f = framework(name)
	return nil
}

// shownPath returns a path as it opens from the directory of --paths-from.
func (f testFlags) shownPath(path string) string {
	if f.pathsFrom == "" || path == "" || filepath.IsAbs(path) {
		return path
	}
	from, err := physicalPath(f.pathsFrom)
	here, err2 := physicalPath(".")
	shown, err3 := filepath.Rel(from, filepath.Join(here, path))
	if errors.Join(err, err2, err3) != nil {
		return filepath.Join(here, path)
	}
	return shown
}

// physicalPath resolves links, because ".." does not lead back through one.
func physicalPath(dir string) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(dir)
}
