package zootest_test

import (
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

var firstRule = regexp.MustCompile(`(?m)_test\.go:\d+: (?:.*?, rule )?(\S+ \[\w+\])`)

// goTest runs what an example shows as go test would, in a directory that goes, and prints how it ends. The test has the
// example's name, because workers run it again by that.
func goTest(test func(*testing.T)) {
	pc, _, _, _ := runtime.Caller(1)
	caller := runtime.FuncForPC(pc).Name()
	name := caller[strings.LastIndex(caller, ".")+1:]
	if os.Getenv(worker.Env) == "" { // a worker ends in the middle of this, and would leave its directory behind
		defer elsewhere()()
	}
	flag.Set("zoobreak.seeds", "1..10") // enough to see that it works
	defer flag.Set("zoobreak.seeds", "")
	os.Setenv("ZOOBREAK_WITHOUT", slowtest.DefaultModes) // strong seeds would show no more of it
	defer os.Unsetenv("ZOOBREAK_WITHOUT")
	flag.Set("zoobreak.no-neighbors", "true") // they serve a later replay, and the saved plan is deleted
	defer flag.Set("zoobreak.no-neighbors", "false")
	defer flag.Set("test.skip", flag.Lookup("test.skip").Value.String())
	flag.Set("test.skip", "") // the matcher below takes every pattern for a match
	passed := false
	output := printed(func() {
		passed = testing.RunTests(func(_, _ string) (bool, error) { return true, nil }, []testing.InternalTest{{Name: name, F: test}})
	})
	rule := firstRule.FindStringSubmatch(output)
	switch {
	case passed:
		fmt.Println("passes")
	case rule != nil:
		fmt.Println("fails:", rule[1])
	default:
		fmt.Println("fails otherwise:", output)
	}
}

// elsewhere goes into a directory that is gone when back is called.
func elsewhere() (back func()) {
	here, err := os.Getwd()
	dir, err2 := os.MkdirTemp("", "zootest")
	if err != nil || err2 != nil || os.Chdir(dir) != nil {
		panic(fmt.Sprint("no directory for an example: ", err, err2))
	}
	os.MkdirAll("testdata/zoobreak", 0o777) // without these two, findings go to the package
	os.Mkdir("zoobreak-out", 0o777)
	return func() {
		os.Chdir(here)
		os.RemoveAll(dir)
	}
}

// printed returns what f prints.
func printed(f func()) string {
	r, w, err := os.Pipe()
	if err != nil {
		panic(err)
	}
	before := os.Stdout
	os.Stdout = w
	text := make(chan string)
	go func() {
		b, _ := io.ReadAll(r)
		text <- string(b)
	}()
	f()
	os.Stdout = before
	w.Close()
	return <-text
}

// sleeper keeps a lock of its own for long.
func sleeper(p *zootest.Process) {
	for p.Running() {
		p.Acquired(0)
		time.Sleep(1500 * time.Millisecond)
		p.Released()
	}
}

// adder adds one to a counter, again and again, and asks nobody.
func adder(p *zootest.Process) {
	for p.Running() {
		p.Acquired(0)
		n := p.Counter("db").Read()
		time.Sleep(50 * time.Millisecond)
		p.Counter("db").Write(n + 1)
		p.Released()
	}
}

// inScratchDir keeps the findings of a test out of the package.
func inScratchDir(t *testing.T) {
	if os.Getenv(worker.Env) == "" {
		t.Cleanup(elsewhere())
	}
}
