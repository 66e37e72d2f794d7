package guest

import (
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// maxSites is how many calls of a stack a history keeps: the innermost ones and the outermost.
const maxSites = 24

// harness has the prefixes of the functions that call a program's function. An inlined closure is named after its caller.
var harness = []string{
	simulator + "/sim/guest.(*Process).Start", simulator + "/scenarios/internal/runner.(*inProcessGuest).",
	simulator + "/scenarios/internal/runner.(*world).", simulator + "/scenarios.Cluster.", simulator + "/zootest.scenario.", simulator + "/zootest.Hunt.",
}

// simulator is the import path of this module.
var simulator = strings.TrimSuffix(reflect.TypeFor[Process]().PkgPath(), "/sim/guest")

// standardRoot is the directory of the standard library as stacks show it. It is empty in a build with -trimpath.
var standardRoot = func() string {
	f := runtime.FuncForPC(reflect.ValueOf(path.Clean).Pointer())
	file, _ := f.FileLine(f.Entry())
	return strings.TrimSuffix(file, "path/path.go")
}()

// sites converts a stack for the history.
func sites(frames []frame) (all []history.Site) {
	for _, f := range frames {
		if f.function != "runtime.goexit" && !slices.ContainsFunc(harness, func(h string) bool { return strings.HasPrefix(f.function, h) }) {
			all = append(all, f.site())
		}
	}
	if len(all) > maxSites {
		all = append(all[:maxSites-1], all[len(all)-1])
	}
	return all
}

func (f frame) site() history.Site {
	s := history.Site{Function: f.function, File: path.Base(f.file), Line: f.line, Package: f.pkg(), Origin: f.origin()}
	if s.Origin != history.InTest {
		s.File = path.Join(path.Base(s.Package), s.File)
	}
	return s
}

// pkg returns the import path of the frame's function. A dot in its last element is escaped, so the first one ends it.
func (f frame) pkg() string {
	function, _, _ := strings.Cut(f.function, "[")
	dir, name := path.Split(function)
	name, _, _ = strings.Cut(name, ".")
	return dir + name
}

func (f frame) origin() history.Origin {
	pkg := f.pkg()
	host, _, _ := strings.Cut(pkg, "/")
	switch {
	case strings.HasSuffix(f.file, "_test.go"):
		return history.InTest
	case strings.HasPrefix(pkg, simulator+"/sim/"):
		return history.InSimulator
	case standardRoot != "" && strings.HasPrefix(f.file, standardRoot), standardRoot == "" && !strings.Contains(host, "."), f.ours():
		return history.InStandard
	}
	return history.InLibrary
}

// callers is a stack that is cheap to take. Its names are looked up only when they are needed.
type callers [maxSites]uintptr

func takeCallers() (c callers) {
	runtime.Callers(2, c[:])
	return c
}

func (c *callers) frames() []frame { return framesAt(c[:]) }

// framesAt looks up the names of program counters, up to the first that is 0.
func framesAt(c []uintptr) (all []frame) {
	n := slices.Index(c, 0)
	if n < 0 {
		n = len(c)
	}
	for frames, more := runtime.CallersFrames(c[:n]), n > 0; more; {
		var f runtime.Frame
		f, more = frames.Next()
		all = append(all, frame{function: f.Function, file: f.File, line: f.Line})
	}
	return all
}
