package main

import (
	"io/fs"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/memlimit"
)

// triedEnv marks the child of tryLargeInput.
const triedEnv = "ZOOBREAK_LARGE_INPUT"

// mostCopies is a generous estimate of the memory that an input takes, as a multiple of its size.
const mostCopies = 256

// smallInput is a size that fits wherever zoobreak runs at all.
const smallInput = 1 << 20

// tryLargeInput runs the command in a child process if its input may not fit under a memory limit, and then returns the exit of
// the command. The size of a file cannot decide that: a log takes about twice its size, and one long value many times.
func tryLargeInput(c *cobra.Command, args []string) error {
	room := memlimit.Room()
	if room == math.MaxInt64 || os.Getenv(triedEnv) != "" || slices.ContainsFunc(os.Args, namesDescriptor3) {
		return nil
	}
	input := largestInput(inputsOf(c, args), room/mostCopies)
	program, err := os.Executable()
	if input == nil || err != nil {
		return nil
	}
	child := exec.Command(program, os.Args[1:]...)
	child.Args[0], child.Env = os.Args[0], append(os.Environ(), triedEnv+"=1")
	child.Stdin, child.Stdout, child.Stderr = os.Stdin, os.Stdout, os.Stderr
	exhausted, err := memlimit.Try(child)
	switch {
	case exhausted:
		return usage("%v", input)
	case child.ProcessState == nil: // it has not started, so this process does the work
		return nil
	case !child.ProcessState.Exited():
		return internal(err)
	}
	return exit{code: child.ProcessState.ExitCode()}
}

// namesDescriptor3 reports whether an argument, or the value of a flag, is the one file that the child would not inherit.
func namesDescriptor3(arg string) bool { return strings.HasSuffix(arg, "/fd/3") }

// inputsOf returns the scenario files and histories that a command line names. They need not exist.
func inputsOf(c *cobra.Command, args []string) (files []string) {
	for i, arg := range args {
		if i != 0 && i != c.ArgsLenAtDash() {
			continue
		}
		if isScenarioFile(arg) || c.Name() == "check" {
			files = append(files, arg)
		}
		if isScenarioFile(arg) {
			files = append(files, settingsNamedIn(arg)...)
		}
		if file, err := historyPath(arg); err == nil && file != arg {
			files = append(files, file)
		}
	}
	for _, file := range files {
		if filepath.Base(file) == hunt.OutcomeFile {
			files = append(files, filepath.Join(filepath.Dir(file), hunt.HistoryFile))
		}
	}
	return files
}

var settingsFile = regexp.MustCompile(`[\w./-]*\.(?i:ya?ml|env)\b`)

// settingsNamedIn guesses the Compose files and the files of variables that a small scenario file refers to, without parsing it.
func settingsNamedIn(file string) (named []string) {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || info.Size() > smallInput {
		return nil
	}
	text, _ := os.ReadFile(file) // the command reports that
	for _, name := range settingsFile.FindAllString(string(text), -1) {
		if !filepath.IsAbs(name) {
			name = filepath.Join(filepath.Dir(file), name)
		}
		named = append(named, name)
	}
	return named
}

// largestInput returns the refusal of the largest file above a size, or nil. A pipe may have any size.
func largestInput(files []string, above int64) (largest *memlimit.TooLargeError) {
	for _, file := range files {
		info, err := os.Stat(file)
		switch {
		case err != nil:
		case info.Mode().Type() == fs.ModeNamedPipe:
			return &memlimit.TooLargeError{Path: file}
		case info.Mode().IsRegular() && info.Size() > max(above, smallInput):
			largest, above = &memlimit.TooLargeError{Path: file, Size: info.Size()}, info.Size()
		}
	}
	return largest
}
