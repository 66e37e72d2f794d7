package zootest

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// place is a line of source.
type place struct {
	file string
	line int
}

// userLine is where somebody outside of this package, or a test in it, has called it.
func userLine() (at place) {
	var pcs [32]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(2, pcs[:])])
	for {
		f, more := frames.Next()
		if !strings.HasPrefix(f.Function, "github.com/zoobreak/zoobreak/zootest.") || strings.HasSuffix(f.File, "_test.go") {
			return place{filepath.Base(f.File), f.Line}
		}
		if !more {
			return place{}
		}
	}
}

// annotate is annotateAt for the line that hunts.
func (h *goTest) annotate(level, title, message string) { annotateAt(h.caller, level, title, message) }

// annotateAt shows a message beside a line, in the changes that a run of GitHub Actions is for. It is printed as
// a workflow command; elsewhere nothing is.
func annotateAt(at place, level, title, message string) {
	if os.Getenv("GITHUB_ACTIONS") != "true" {
		return
	}
	here, err := os.Getwd() // go test runs in the package's directory
	if root := os.Getenv("GITHUB_WORKSPACE"); err == nil && root != "" {
		here, err = filepath.Rel(root, here)
	}
	if err != nil {
		here = "."
	}
	file := filepath.ToSlash(filepath.Join(here, at.file))
	fmt.Printf("\n::%s file=%s,line=%d,title=%s::%s\n", level, property.Replace(file), at.line, property.Replace(printable.Line(title)), data.Replace(printable.Lines(message)))
}

// How workflow commands are escaped.
var (
	data     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	property = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// summarise adds the report to the summary of a step of GitHub Actions.
func (h *goTest) summarise(f reports.Finding) {
	file := os.Getenv("GITHUB_STEP_SUMMARY")
	if file == "" {
		return
	}
	var b bytes.Buffer
	err := reports.Markdown(&b, f)
	if err == nil {
		err = hunt.AppendLine(file, b.Bytes())
	}
	if err != nil {
		h.t.Logf("zootest: cannot write the job summary: %v", err)
	}
}
