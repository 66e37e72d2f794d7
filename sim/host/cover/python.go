package cover

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

var (
	//go:embed tools/sitecustomize.py
	pythonStartup []byte
	//go:embed tools/handlers.py
	pythonHandlers []byte
)

// pythonData is what sitecustomize.py saves for one process.
type pythonData struct {
	Python  string `json:"python"`  // its interpreter
	Library string `json:"library"` // the directory in which it found coverage.py
	Error   string `json:"error"`   // why it was not measured
	Files   []struct {
		Path  string   `json:"path"`
		Lines []int    `json:"lines"`
		Arcs  [][2]int `json:"arcs"`
	} `json:"files"`
}

func preparePython(dir string, t Target) error {
	return errors.Join(
		writeFile(filepath.Join(dir, toolsDir, "sitecustomize.py"), pythonStartup),
		writeFile(filepath.Join(dir, toolsDir, "packages"), []byte(strings.Join(t.Packages, "\n"))),
		writeFile(filepath.Join(dir, "handlers.py"), pythonHandlers))
}

// withRealPaths leaves data that it cannot read as it is, so that the merge reports it.
func withRealPaths(content []byte, real func(string) string) []byte {
	var d pythonData
	if json.Unmarshal(content, &d) != nil {
		return content
	}
	d.Python, d.Library = real(d.Python), real(d.Library)
	for i := range d.Files {
		d.Files[i].Path = real(d.Files[i].Path)
	}
	content, _ = json.Marshal(d) // it has only strings and numbers
	return content
}

func pythonResult(ctx context.Context, dir, dataFile string) (r Result, ran bool) {
	files := collected(dir, ".json")
	if len(files) == 0 {
		return r, false
	}
	r = Result{Language: "Python", DataFile: dataFile}
	r.Handlers, r.Err = mergePython(ctx, dir, files, dataFile)
	return r, true
}

// mergePython uses an interpreter that has run the sources, and so can parse them.
func mergePython(ctx context.Context, dir string, files []string, dataFile string) (all []Handler, err error) {
	var d pythonData
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err := errors.Join(err, json.Unmarshal(content, &d)); err != nil {
			return nil, err
		}
		if d.Error != "" {
			return nil, fmt.Errorf("%s cannot start coverage.py: %s", d.Python, d.Error)
		}
	}
	out, err := output(exec.CommandContext(ctx, d.Python, "-B", filepath.Join(dir, "handlers.py"), d.Library, filepath.Join(dir, dataDir), dataFile))
	if err == nil {
		err = json.Unmarshal(out, &all)
	}
	return all, err
}
