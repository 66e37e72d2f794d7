package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
)

// plan is what this command reads of a saved plan.
type plan struct {
	file string // below examples

	Signature string
	Package   string          // of its Go test, if it has one
	Plan      json.RawMessage // of a file that has more than the plan
	Noise     json.RawMessage // of one that does not
}

// filesIn returns the files with an extension, except those that were installed or written by a run.
func filesIn(tree fs.FS, extension string) (all []string, err error) {
	err = fs.WalkDir(tree, ".", func(file string, e fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case e.IsDir() && (e.Name() == "node_modules" || e.Name() == "zoobreak-out" || e.Name() == "target"):
			return fs.SkipDir
		case path.Ext(file) == extension:
			all = append(all, file)
		}
		return nil
	})
	return all, err
}

// plansIn returns all plans below the folder of the examples.
func plansIn(dir string) (all []plan, err error) {
	tree := os.DirFS(dir)
	names, err := filesIn(tree, ".json")
	if err != nil {
		return nil, err
	}
	for _, file := range names {
		text, err := fs.ReadFile(tree, file)
		if err != nil {
			return nil, err
		}
		p := plan{file: file}
		if err := json.Unmarshal(text, &p); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		if p.Plan != nil || p.Noise != nil {
			all = append(all, p)
		}
	}
	return all, nil
}
