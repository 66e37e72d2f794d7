package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
)

// replayer runs the plans of a clone as on a new machine: with an empty HOME, and so with no cache.
type replayer struct {
	binary, releases string
	examples, home   string
	withMaven        bool
	built            map[string]bool // by example.dir
}

// missing returns what an example needs, and this machine lacks.
func (r replayer) missing(e example) (all []string) {
	for _, name := range strings.Fields(e.debian) {
		status, _ := exec.Command("dpkg-query", "--show", "--showformat=${db:Status-Status}", name).Output()
		if string(status) != "installed" {
			all = append(all, "Debian's "+name)
		}
	}
	if e.npm && !ownfiles.Exists(filepath.Join("examples", e.dir, "node_modules")) {
		all = append(all, "npm install in examples/"+e.dir)
	}
	if e.maven != "" && !r.withMaven {
		all = append(all, "the flag -maven")
	}
	if folder := filepath.Join(r.releases, e.release); e.release != "" && !ownfiles.Exists(folder) {
		all = append(all, folder)
	}
	return all
}

func (r replayer) command(e example, name string, args ...string) *exec.Cmd {
	release, searchPath := filepath.Join(r.releases, e.release), "/usr/bin:/bin"
	if e.release != "" {
		searchPath = release + "/bin:" + searchPath
	}
	c := exec.Command(name, args...)
	c.Dir, c.Env = filepath.Join(r.examples, e.dir), []string{"HOME=" + r.home, "PATH=" + searchPath}
	if e.env != "" {
		c.Env = append(c.Env, strings.ReplaceAll(e.env, "RELEASE", release))
	}
	return c
}

// prepare adds to the clone what is not committed.
func (r replayer) prepare(e example) error {
	if modules := filepath.Join(r.examples, e.dir, "node_modules"); e.npm && !ownfiles.Exists(modules) {
		if err := os.CopyFS(modules, os.DirFS(filepath.Join("examples", e.dir, "node_modules"))); err != nil {
			return err
		}
	}
	if e.build == "" || r.built[e.dir] {
		return nil
	}
	if out, err := r.command(e, e.build).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", e.build, err, out)
	}
	r.built[e.dir] = true
	return nil
}

// edit changes a file in place, because its name is that of the scenario or the class.
func edit(file string, edits []replace) (undo func() error, err error) {
	original, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	text := string(original)
	for _, e := range edits {
		if !strings.Contains(text, e.old) {
			return nil, fmt.Errorf("%s no longer has %q", file, e.old)
		}
		text = strings.Replace(text, e.old, e.new, 1)
	}
	return func() error { return os.WriteFile(file, original, 0o666) }, os.WriteFile(file, []byte(text), 0o666)
}

// replay returns an error unless the plan shows its defect. A neighbor counts only if the row says so.
func (r replayer) replay(p plan, e example) error {
	if err := r.prepare(e); err != nil {
		return err
	}
	if e.edits != nil {
		undo, err := edit(filepath.Join(r.examples, e.dir, e.editedFile()), e.edits)
		if err != nil {
			return err
		}
		defer undo()
	}
	file := filepath.Join(r.examples, p.file)
	if e.maven != "" {
		return r.replayInMaven(p, e)
	}
	if e.prints != "" {
		out, _ := r.command(e, r.binary, "run", e.program, "--plan", file, "--output").CombinedOutput()
		return contains(out, e.prints)
	}
	c := r.command(e, r.binary, "replay", file, "--json")
	if !e.neighbors {
		c.Args = append(c.Args, "--no-neighbors")
	}
	if e.program != "" {
		c.Args = append(append(c.Args, "--"), strings.Fields(e.program)...)
	}
	c.Stderr = os.Stderr // its notes name the installed files that differ
	out, _ := c.Output() // any finding gives exit code 1, so only the output can tell
	return shows(out, p.Signature)
}

// runWithoutFaults returns an error unless the scenario file of e passes, or else prints what its row says.
func (r replayer) runWithoutFaults(e example) error {
	if err := r.prepare(e); err != nil {
		return err
	}
	out, err := r.command(e, r.binary, "run", e.program, "--seed", "1", "--no-faults").CombinedOutput()
	if e.prints != "" {
		return contains(out, e.prints)
	}
	if err != nil {
		return fmt.Errorf("%w:\n%s", err, out)
	}
	return nil
}

func contains(out []byte, text string) error {
	if !bytes.Contains(out, []byte(text)) {
		return fmt.Errorf("its output lacks %q", text)
	}
	return nil
}

// shows returns an error unless the run that replay --json has printed has the signature.
func shows(printed []byte, signature string) error {
	var run outcome.Outcome
	if err := json.NewDecoder(bytes.NewReader(printed)).Decode(&run); err != nil {
		return fmt.Errorf("it printed no run: %w", err)
	}
	if _, found := run.Find(signature); found {
		return nil
	}
	var others []string
	for _, f := range run.Findings() {
		others = append(others, f.Signature)
	}
	return fmt.Errorf("it shows %q, and not %q", others, signature)
}
