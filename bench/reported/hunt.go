package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// resources has the settings of logs and libraries, for every Java program.
const resources = "bench/reported/programs/resources"

// pythonHelpers has the module zoobreak.
const pythonHelpers = "cmd/zoobreak/packages/python"

// test is a bug's test, built for one release.
type test struct {
	release
	path string // the class path, or Python's
}

// result is what one hunt or replay has shown.
type result struct {
	text      string // all that the user sees
	plan      string // the file of the finding, or "" if there is none
	signature string
	message   string
	seed      int
	passed    bool
}

func (r release) dir() string { return filepath.Join(*outDir, r.Name, r.version) }

func (r release) build() (test, error) {
	if err := errors.Join(os.RemoveAll(r.dir()), os.MkdirAll(r.dir(), 0o755)); err != nil {
		return test{}, err
	}
	if r.isGo() {
		return test{release: r}, r.copyModule()
	}
	if r.isPython() {
		helpers, err := filepath.Abs(pythonHelpers)
		return test{r, r.installed() + ":" + helpers}, errors.Join(err, copyInto(r.dir(), r.Sources[0]))
	}
	jars, err := os.ReadFile(r.installed())
	classes := filepath.Join(r.dir(), "classes")
	if err := errors.Join(err, os.CopyFS(classes, os.DirFS(resources))); err != nil {
		return test{}, err
	}
	flags := []string{"-J-XX:TieredStopAtLevel=1", "-XDstringConcat=inline", "-proc:none", "-cp", string(jars), "-d", classes}
	return test{r, string(jars) + ":classes"}, runTool("javac", append(flags, r.Sources...)...)
}

// command takes the option seeds=A..B or plan=FILE. Options have the same names for the command and for JUnit.
func (t test) command(option string) *exec.Cmd {
	options := []string{option, "shrink=" + strconv.Itoa(*shrink), "workers=" + strconv.Itoa(*workers)}
	if t.isJUnit() {
		return exec.Command("java", append(prefixed("-Dzoobreak.", options), "-Dzoobreak.binary="+*binary, "-cp", t.path,
			"org.junit.platform.console.ConsoleLauncher", "execute", "--disable-banner", "--details=none", "--fail-if-no-tests", "-c", t.class())...)
	}
	start := append([]string{"hunt", "--plans=zoobreak-plans"}, prefixed("--", options)...)
	for _, rule := range t.Accept {
		start = append(start, "--accept="+rule)
	}
	if isReplay(option) { // a hunt would also search the plans near it
		start = []string{"run", "--" + option}
	}
	return exec.Command(*binary, append(start, t.program()...)...)
}

// program ends the command line of a hunt or a replay.
func (t test) program() []string {
	program := []string{"--", "java", "-cp", t.path, t.class()}
	if t.isPython() {
		program = []string{"--env=PYTHONPATH=" + t.path, "--", "python3", filepath.Base(t.Sources[0])}
	}
	return slices.Concat([]string{"--finish=false", "--clients=2"}, t.Flags, program)
}

func prefixed(prefix string, options []string) (flags []string) {
	for _, option := range options {
		flags = append(flags, prefix+option)
	}
	return flags
}

func isReplay(option string) bool { return strings.HasPrefix(option, "plan=") }

// run keeps the output in the file of that name. No plan of an earlier run takes part.
func (t test) run(name, option string) (result, error) {
	log := filepath.Join(t.dir(), name+".txt")
	cmd := t.command(option)
	cmd.Dir, cmd.Env = t.dir(), append(os.Environ(), "ZOOBREAK_THOROUGH=1", "ZOOBREAK_KEEP_GOING=false")
	output, failure := cmd.CombinedOutput()
	r := result{text: string(output), passed: failure == nil}
	if err := errors.Join(os.WriteFile(log, output, 0o644), r.takeFinding(t.dir(), name)); err != nil {
		return r, err
	}
	if failure != nil && (cmd.ProcessState.ExitCode() != 1 || r.plan == "" && !isReplay(option)) {
		return r, fmt.Errorf("no verdict: %w; see %s", failure, log)
	}
	return r, nil
}

// takeFinding reads what a failed hunt has saved in a directory, and moves its plan to a file of that name.
func (r *result) takeFinding(dir, name string) error {
	plan := findFile(filepath.Join(dir, "zoobreak-plans"), "*.json")
	if plan == "" {
		return nil
	}
	var saved struct {
		Plan struct {
			Seed int `json:",string"`
		}
	}
	report := findFile(filepath.Join(dir, "zoobreak-out"), strings.TrimSuffix(filepath.Base(plan), ".json"))
	err := errors.Join(readJSON(plan, &saved), r.readFinding(report))
	r.plan, r.seed = filepath.Join(dir, name+".json"), saved.Plan.Seed
	return errors.Join(err, os.Rename(plan, r.plan))
}

func (r *result) readFinding(report string) error {
	var record struct {
		Finding struct{ Signature, Message string }
	}
	err := readJSON(filepath.Join(report, "finding.json"), &record)
	r.signature, r.message = record.Finding.Signature, record.Finding.Message
	return err
}

func copyInto(dir string, files ...string) error {
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err := errors.Join(err, os.WriteFile(filepath.Join(dir, filepath.Base(file)), data, 0o644)); err != nil {
			return err
		}
	}
	return nil
}

// findFiles returns the matches in a folder, and two levels below it, where JUnit's tests and given plans have theirs.
func findFiles(folder, pattern string) (files []string) {
	for _, below := range []string{"", "*/*/"} {
		matches, _ := fs.Glob(os.DirFS(folder), below+pattern)
		for _, match := range matches {
			files = append(files, filepath.Join(folder, match))
		}
	}
	return files
}

// findFile returns the first match, or "".
func findFile(folder, pattern string) string { return cmp.Or(findFiles(folder, pattern)...) }

func readJSON[T any](file string, into *T) error {
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return json.Unmarshal(data, into)
}
