package cover

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Handler is one catch or except block.
type Handler struct {
	File        string `json:"file"`
	Line        int    `json:"line"`
	Function    string `json:"function"`
	Code        string `json:"code"`
	Entered     bool   `json:"entered"`
	FunctionRan bool   `json:"function_ran"`
}

// Result is what was measured in one language.
type Result struct {
	Language string
	Handlers []Handler // by file and line
	DataFile string    // in the format of the language's tool
	Err      error     // why nothing is known
}

// Session is the measurement of one hunt. It shares a temporary directory with its workers.
type Session struct {
	dir  string
	java *java
}

// Target describes the programs of a hunt.
type Target struct {
	Commands []string // the first word of each
	Dirs     []string // in which they run
	Packages []string // installed ones that are under test
}

// Begin prepares the tools. One that is missing is no error: the result of its language says so.
func Begin(ctx context.Context, t Target) (*Session, error) {
	dir, err := os.MkdirTemp("", "zoobreak-cover-")
	if err != nil {
		return nil, err
	}
	s := &Session{dir: dir}
	if err := preparePython(dir, t); err != nil {
		s.Close()
		return nil, err
	}
	s.java = prepareJava(ctx, dir, t)
	return s, nil
}

// Env returns the variable with which a worker measures all its runs.
func (s *Session) Env() string { return dirVariable + "=" + s.dir }

// IsFutile reports whether all programs are JVMs, and those cannot be measured.
func (s *Session) IsFutile() bool { return s.java.err != nil && s.java.isAll }

// Results merges the data of all runs into files with a name, in a directory that exists.
func (s *Session) Results(ctx context.Context, dir, name string) (all []Result) {
	if r, ran := pythonResult(ctx, s.dir, filepath.Join(dir, ".coverage."+name)); ran {
		all = append(all, r)
	}
	if r, ran := s.java.result(ctx, filepath.Join(dir, name+".exec")); ran {
		all = append(all, r)
	}
	for _, r := range all {
		sorting.Stable(r.Handlers, func(a, b Handler) int { return cmp.Or(cmp.Compare(a.File, b.File), a.Line-b.Line) })
	}
	return all
}

// Close removes the directory.
func (s *Session) Close() { os.RemoveAll(s.dir) }

func writeFile(name string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	return os.WriteFile(name, content, 0o666)
}

// collected returns the files with an extension that the workers have taken from their hosts.
func collected(dir, extension string) (all []string) {
	entries, _ := os.ReadDir(filepath.Join(dir, dataDir)) // it is missing if no process has saved anything
	for _, e := range entries {
		if filepath.Ext(e.Name()) == extension {
			all = append(all, filepath.Join(dir, dataDir, e.Name()))
		}
	}
	return all
}

// output runs a tool. Its error has the end of what that has printed.
func output(c *exec.Cmd) ([]byte, error) {
	const mostBytes = 400
	var stderr bytes.Buffer
	c.Stderr = &stderr
	out, err := c.Output()
	if err != nil {
		text := strings.Join(strings.Fields(stderr.String()), " ")
		return nil, fmt.Errorf("%s: %w: %s", filepath.Base(c.Path), err, text[max(0, len(text)-mostBytes):])
	}
	return out, nil
}
