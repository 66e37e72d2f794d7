package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/testkit/testlog"
)

// event is a line of go test -json; see go doc cmd/test2json.
type event struct{ Action, Package, Test, Output string }

// printer turns events into the output of plain go test: one line for a package that passes, and for one that fails also the
// output of each test that has failed or not ended.
type printer struct {
	out     io.Writer
	running map[string]*packageOutput
	tally   tally
	meter   *meter
}

// packageOutput is what a package has printed so far.
type packageOutput struct {
	tests map[string][]string // by test, until that passes or is skipped
	own   []string            // outside any test; the last line is the result
}

func newPrinter(out io.Writer) *printer {
	return &printer{out: out, running: map[string]*packageOutput{}, tally: tally{skipped: map[string][]string{}}, meter: newMeter()}
}

// read prints lines that are no events as they are.
func (p *printer) read(events io.Reader) error {
	defer p.printUnfinished()
	lines := bufio.NewReader(events)
	for {
		line, err := lines.ReadBytes('\n')
		var e event
		if json.Unmarshal(line, &e) == nil && e.Action != "" {
			p.take(e)
		} else {
			p.out.Write(line)
		}
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

func (p *printer) take(e event) {
	if e.Package == "" { // an event of the build
		fmt.Fprint(p.out, e.Output)
		return
	}
	pkg := p.running[e.Package]
	if pkg == nil {
		pkg = &packageOutput{tests: map[string][]string{}}
		p.running[e.Package] = pkg
	}
	if e.Test != "" {
		p.meter.take(e)
		p.takeOfTest(pkg, e)
		return
	}
	switch e.Action {
	case "output":
		pkg.own = append(pkg.own, e.Output)
	case "pass", "skip":
		p.print(pkg.own[max(0, len(pkg.own)-1):])
		delete(p.running, e.Package)
	case "fail":
		p.printFailure(pkg)
		delete(p.running, e.Package)
	}
}

func (p *printer) takeOfTest(pkg *packageOutput, e event) {
	switch e.Action {
	case "output":
		if !testlog.IsFraming(e.Output) {
			pkg.tests[e.Test] = append(pkg.tests[e.Test], e.Output)
		}
	case "pass":
		p.tally.passed++
		delete(pkg.tests, e.Test)
	case "skip":
		reason := testlog.Reason(strings.Join(pkg.tests[e.Test], ""))
		p.tally.skipped[reason] = append(p.tally.skipped[reason], e.Package+"."+e.Test)
		delete(pkg.tests, e.Test)
	case "fail":
		p.tally.failed++
	}
}

func (p *printer) printFailure(pkg *packageOutput) {
	for _, test := range slices.Sorted(maps.Keys(pkg.tests)) {
		lines := pkg.tests[test]
		// The heading of a failure comes after its messages in the events, and before them in plain go test.
		i := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "--- FAIL: "+test+" ") })
		if i >= 0 {
			lines = slices.Concat(lines[i:i+1], lines[:i], lines[i+1:])
		}
		p.print(lines)
	}
	p.print(pkg.own)
}

// printUnfinished keeps the output of a go command that was killed.
func (p *printer) printUnfinished() {
	for _, name := range slices.Sorted(maps.Keys(p.running)) {
		p.printFailure(p.running[name])
		fmt.Fprintf(p.out, "FAIL\t%s\t[did not end]\n", name)
	}
}

func (p *printer) print(lines []string) { fmt.Fprint(p.out, strings.Join(lines, "")) }
