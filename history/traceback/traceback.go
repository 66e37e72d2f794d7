package traceback

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// maxFrames is how many of the innermost frames are kept.
const maxFrames = 40

const module = "github.com/zoobreak/zoobreak/"

// harness lists the folders whose packages call the code under test, or that it calls for the simulated machine.
var harness = []string{"sim", "scenarios", "hunt", "zootest", "internal", "cmd", "clock/kernel", "checkers", "workloads/workload"}

var (
	header     = regexp.MustCompile(`(?m)^goroutine \d+ .*:$`)
	firstFrame = regexp.MustCompile(`(?m)^runtime/debug\.Stack\(\)$`)
	position   = regexp.MustCompile(`^\t(.*):(\d+)( .*)?$`)
)

// Parse splits a text into what precedes its first goroutine, and the frames of that goroutine from the panic outwards.
// The frames that handle the panic are left out, and so are the addresses and directories that differ between machines.
// A panic that was passed on with the stack of its origin, as singleflight does it, has that stack.
func Parse(text string) (message string, stack []history.Site) {
	at := header.FindStringIndex(text)
	if at == nil {
		return strings.TrimSpace(text), nil
	}
	if quoted := firstFrame.FindStringIndex(text[:at[0]]); quoted != nil {
		at = []int{quoted[0], quoted[0]}
	}
	goroutine, _, _ := strings.Cut(text[at[1]:], "\n\n")
	lines := strings.Split(goroutine, "\n")
	for i := 1; i < len(lines); i++ {
		m := position.FindStringSubmatch(lines[i])
		if m == nil {
			continue
		}
		line, _ := strconv.Atoi(m[2])
		switch s := site(function(lines[i-1]), m[1], line); {
		case s.Function == "panic" || s.Function == "runtime.gopanic" || s.Function == "os.Exit":
			stack = nil
		case s.Package != "runtime" && s.Package != "runtime/debug":
			stack = append(stack, s)
		}
	}
	return strings.TrimSpace(text[:at[0]]), stack[:min(len(stack), maxFrames)]
}

// function returns the name in a frame's first line, without its arguments.
func function(line string) string {
	if creator, ok := strings.CutPrefix(line, "created by "); ok {
		creator, _, _ = strings.Cut(creator, " in goroutine ")
		return creator
	}
	return line[:max(strings.LastIndex(line, "("), 0)]
}

func site(function, file string, line int) history.Site {
	plain, _, _ := strings.Cut(function, "[")
	dir, name := path.Split(plain)
	name, _, _ = strings.Cut(name, ".") // a dot in the last element of an import path is escaped
	s := history.Site{Function: function, File: path.Base(file), Line: line, Package: dir + name}
	if s.Origin = origin(s.Package, file); s.Origin != history.InTest {
		s.File = path.Join(name, s.File)
	}
	return s
}

func origin(pkg, file string) history.Origin {
	host, _, _ := strings.Cut(pkg, "/")
	own, inModule := strings.CutPrefix(pkg, module)
	hasPackage := func(folder string) bool { return strings.HasPrefix(own+"/", folder+"/") }
	switch dir := path.Dir(file); {
	case strings.HasSuffix(file, "_test.go"):
		return history.InTest
	case inModule && slices.ContainsFunc(harness, hasPackage):
		return history.InSimulator
	case !strings.Contains(host, ".") && (dir == pkg || strings.HasSuffix(dir, "/src/"+pkg) || strings.HasSuffix(dir, "/src/runtime")):
		return history.InStandard
	}
	return history.InLibrary
}
