package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// request is one run of a test.
type request struct {
	label   string // names its directory of logs and reports
	release release
	test    string
	seeds   int
	accept  []string // patterns, as in zootest.Accept
}

// result is how a run of a test ended.
type result struct {
	signature string // of the finding; empty if the test passed
	seed      string
	cpu       time.Duration // of the test and its workers, with shrinking and replays
}

// hunter builds each release's tests once, and runs them.
type hunter struct {
	zoobreak, out string
	binaries      map[release]string
}

func (h *hunter) binary(r release) (string, error) {
	if path, ok := h.binaries[r]; ok {
		return path, nil
	}
	path := filepath.Join(h.out, "bin", r.dir+"-"+strings.TrimSuffix(r.modfile, ".mod")+".test")
	build := exec.Command(h.zoobreak, "test", "--tier", "B", "-c", "-o", path, "-modfile", r.modfile, ".")
	build.Dir = r.dir
	if output, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building %s: %w\n%s", r, err, output)
	}
	h.binaries[r] = path
	return path, nil
}

// hunt runs a test in an empty directory, so that no saved plan gives the answer away.
func (h *hunter) hunt(q request) (result, error) {
	binary, err := h.binary(q.release)
	if err != nil {
		return result{}, err
	}
	dir := filepath.Join(h.out, "hunts", q.label)
	if err := prepare(dir, q.accept); err != nil {
		return result{}, err
	}
	test := exec.Command("go", "tool", "test2json", binary, "-test.v=test2json", "-test.run=^"+q.test+"$",
		fmt.Sprintf("-zoobreak.seeds=1..%d", q.seeds), "-zoobreak.exact", "-zoobreak.out="+dir)
	test.Dir, test.Stderr = dir, os.Stderr
	events, err := test.Output()
	if failed := new(exec.ExitError); err != nil && !errors.As(err, &failed) {
		return result{}, err
	}
	var log bytes.Buffer
	r, err := readEvents(bytes.NewReader(events), &log)
	r.cpu = test.ProcessState.UserTime() + test.ProcessState.SystemTime()
	return r, errors.Join(err, os.WriteFile(filepath.Join(dir, "log.txt"), log.Bytes(), 0o666))
}

// prepare empties dir, and leaves the file in which zootest looks for accepted findings.
func prepare(dir string, accept []string) error {
	type acceptance struct {
		Rule   string `json:"rule"`
		Reason string `json:"reason"`
	}
	all := []acceptance{}
	for _, pattern := range accept {
		all = append(all, acceptance{pattern, "not the bug of this case"})
	}
	data, err := json.Marshal(all)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	kept := filepath.Join(dir, "testdata", "zoobreak")
	if err := os.MkdirAll(kept, 0o777); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(kept, "accepted.json"), data, 0o666)
}

// readEvents takes the result from the output of test2json, and copies the test's text to log.
func readEvents(events io.Reader, log io.Writer) (r result, err error) {
	passed := false
	for in := json.NewDecoder(events); in.More(); {
		var e struct{ Action, Test, Output, Key, Value string }
		if err := in.Decode(&e); err != nil {
			return r, err
		}
		io.WriteString(log, e.Output)
		switch {
		case e.Action == "pass" && e.Test != "":
			passed = true
		case e.Key == "zoobreak.signature":
			r.signature = e.Value
		case e.Key == "zoobreak.seed":
			r.seed = e.Value
		}
	}
	if !passed && r.signature == "" {
		return r, errors.New("the test neither passed nor reported a finding")
	}
	return r, nil
}
