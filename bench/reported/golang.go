package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
)

// goTests is the module of the Go tests. Each release gets a copy, in which its library is replaced.
const goTests = "bench/reported/gotests"

func (b *bug) isGo() bool { return filepath.Ext(b.Sources[0]) == ".go" }

// installModule leaves the go.mod and go.sum of a release, and downloads what they name.
func (r release) installModule() error {
	root, err := os.Getwd()
	draft := filepath.Join(r.home(), "draft")
	if err := errors.Join(err, os.RemoveAll(draft), os.CopyFS(draft, os.DirFS(goTests))); err != nil {
		return err
	}
	edit := []string{"-C", draft, "mod", "edit", "-replace=github.com/zoobreak/zoobreak=" + root}
	for _, library := range r.libraries() {
		module, _, _ := strings.Cut(library, "@")
		edit = append(edit, "-replace="+module+"="+library) // a requirement could not be older than zoobreak's own
	}
	// Unlike go mod tidy, this needs nothing that only the tests of a library import.
	download := []string{"-C", draft, "list", "-mod=mod", "-deps", "-test", "-tags=zoobreak_exact", "./..."}
	if err := errors.Join(runTool("go", edit...), runTool("go", download...)); err != nil {
		return err
	}
	return os.Rename(draft, r.installed())
}

func (r release) copyModule() error {
	return copyInto(r.dir(), r.Sources[0], filepath.Join(r.installed(), "go.mod"), filepath.Join(r.installed(), "go.sum"))
}
