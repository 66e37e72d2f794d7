package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// module is the one in which the go command runs.
type module struct{ Path, Dir string }

func mainModule() (m module, _ error) {
	list := exec.Command("go", "list", "-m", "-json")
	list.Stderr = os.Stderr
	listed, err := list.Output()
	if err != nil {
		return m, fmt.Errorf("%s: %w", list, err)
	}
	return m, json.NewDecoder(bytes.NewReader(listed)).Decode(&m)
}

func (m module) packageAt(dir string) string { return m.Path + strings.TrimPrefix(dir, m.Dir) }

// process is a directory of Linux's /proc. All files of one that has ended are empty.
type process string

func (p process) read(name string) string {
	content, _ := os.ReadFile(filepath.Join(string(p), name))
	return string(content)
}

func (p process) children() (all []process) {
	threads, _ := os.ReadDir(filepath.Join(string(p), "task"))
	for _, thread := range threads {
		for pid := range strings.FieldsSeq(p.read("task/" + thread.Name() + "/children")) {
			all = append(all, process("/proc/"+pid))
		}
	}
	return all
}

// cpu includes all descendants: those that still run, and those that were waited for.
func (p process) cpu() (total time.Duration) {
	const firstTime, times, tick = 11, 4, 10 * time.Millisecond // utime to cstime, among the fields after the name; see proc_pid_stat(5)
	_, afterName, found := strings.CutLast(p.read("stat"), ")")
	if !found {
		return 0
	}
	for _, field := range strings.Fields(afterName)[firstTime : firstTime+times] {
		ticks, _ := strconv.Atoi(field) // the kernel writes numbers
		total += time.Duration(ticks) * tick
	}
	for _, child := range p.children() {
		total += child.cpu()
	}
	return total
}

// testBinariesOf returns those that a go command is running, by the directory of their package.
func testBinariesOf(pid int) map[string]process {
	all := map[string]process{}
	for _, child := range process(fmt.Sprint("/proc/", pid)).children() {
		if program, _, _ := strings.Cut(child.read("cmdline"), "\x00"); !strings.HasSuffix(program, ".test") {
			continue
		}
		for variable := range strings.SplitSeq(child.read("environ"), "\x00") {
			if dir, found := strings.CutPrefix(variable, "PWD="); found { // a test can change its working directory, but not this
				all[dir] = child
			}
		}
	}
	return all
}
