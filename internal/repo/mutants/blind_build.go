package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/zoobreak/zoobreak/hunt/codecov"
	"github.com/zoobreak/zoobreak/internal/lib/self"
)

// overlayEnv names the overlay file, and makes this program a wrapper for go build -toolexec.
const overlayEnv = "MUTANTS_OVERLAY"

type overlay struct{ Replace map[string]string }

// buildWith builds an instrumented zoobreak in dir, with some files replaced or added.
func buildWith(root, dir string, files map[string]string) (program string, err error) {
	o := overlay{map[string]string{}}
	for name, text := range files {
		to := filepath.Join(dir, "_src", name) // the go command ignores directories that begin with _
		o.Replace[filepath.Join(root, name)] = to
		if err := errors.Join(os.MkdirAll(filepath.Dir(to), 0o777), os.WriteFile(to, []byte(text), 0o666)); err != nil {
			return "", err
		}
	}
	list, program := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "zoobreak")
	text, _ := json.Marshal(o) // only strings
	wrapper, err := os.Executable()
	if err := errors.Join(err, os.WriteFile(list, text, 0o666)); err != nil {
		return "", err
	}
	c := self.StockGo(root, "build", "-buildvcs=false", "-overlay", list, "-toolexec", `"`+wrapper+`"`,
		"-covermode=count", "-coverpkg="+codecov.Own+","+self.Main, "-ldflags=-s -w", "-o", program, self.Main)
	c.Env = append(c.Env, overlayEnv+"="+list)
	return program, self.RunBuild(c, nil)
}

// runTool runs a step of the build. The go command gives the cover tool the files on disk, whatever the overlay says,
// which would silently drop every mutant.
func runTool(list string, args []string) error {
	if strings.TrimSuffix(filepath.Base(args[0]), ".exe") == "cover" {
		var o overlay
		text, err := os.ReadFile(list)
		if err := errors.Join(err, json.Unmarshal(text, &o)); err != nil {
			return fmt.Errorf("%s: %w", list, err)
		}
		for i, arg := range args {
			if to := o.Replace[arg]; to != "" {
				args[i] = to
			}
		}
	}
	c := exec.Command(args[0], args[1:]...)
	c.Stdin, c.Stdout, c.Stderr = os.Stdin, os.Stdout, os.Stderr
	return c.Run()
}
