package goroutines

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// MaxSites is how many calls of a stack a history keeps: the innermost ones and the outermost.
const MaxSites = 24

// harness has the prefixes of the functions that call a program's function. An inlined closure is named after its caller.
var harness = []string{
	simulator + "/sim/guest.Incarnation.Start", simulator + "/scenarios/internal/runner.(*inProcessGuest).",
	simulator + "/scenarios/internal/runner.(*world).", simulator + "/scenarios.Cluster.", simulator + "/zootest.World.scenario.", simulator + "/zootest.Hunt.",
	simulator + "/sim/guest.(*ownProcess).",
}

// SiteOf describes a call. StandardRoot is the directory of the standard library as stacks show it, or empty under -trimpath.
func SiteOf(function, file string, line int, standardRoot string) history.Site {
	s := history.Site{Function: function, File: file, Line: line, Package: packageOf(function), Origin: history.InLibrary}
	host, _, _ := strings.Cut(s.Package, "/")
	switch {
	case strings.HasSuffix(file, "_test.go"):
		s.Origin = history.InTest
	case strings.HasPrefix(s.Package, simulator+"/sim/"), s.Package == simulator+"/clock/kernel":
		s.Origin = history.InSimulator
	case standardRoot != "" && strings.HasPrefix(file, standardRoot), standardRoot == "" && !strings.Contains(host, "."), MakesWait(function):
		s.Origin = history.InStandard
	}
	return s
}

// packageOf returns the import path of a function. A dot in its last element is escaped, so the first one ends it.
func packageOf(function string) string {
	function, _, _ = strings.Cut(function, "[")
	dir, name := path.Split(function)
	name, _, _ = strings.Cut(name, ".")
	return dir + name
}

// MakesWait reports whether a function is of the code that makes a program wait, and not of the program.
func MakesWait(function string) bool {
	for _, p := range []string{"sync.", "internal/", "runtime.", "time.", "testing", "sync/atomic."} {
		if strings.HasPrefix(function, p) {
			return true
		}
	}
	return strings.Contains(function, "/sim/guest.") || strings.Contains(function, "/sim/exact.")
}

// WithShortFile returns a site whose file has the same name on every machine.
func WithShortFile(s history.Site) history.Site {
	s.File = path.Base(s.File)
	if s.Origin != history.InTest {
		s.File = path.Join(path.Base(s.Package), s.File)
	}
	return s
}

// ForHistory returns what a history keeps of a stack.
func ForHistory(stack []history.Site) (all []history.Site) {
	for _, s := range stack {
		isHarness := slices.ContainsFunc(harness, func(prefix string) bool { return strings.HasPrefix(s.Function, prefix) })
		if s.Function != "runtime.goexit" && !isHarness {
			all = append(all, WithShortFile(s))
		}
	}
	if len(all) > MaxSites {
		all = append(all[:MaxSites-1], all[len(all)-1])
	}
	return all
}

// LibraryIn returns the package that owns the connections dialed from a stack: the innermost library. go-zookeeper/zk and its
// forks own theirs also when they dial through a function that another library has given them.
func LibraryIn(stack []history.Site) (library string) {
	for _, s := range stack {
		switch {
		case s.Origin != history.InLibrary:
		case strings.HasSuffix(s.Package, "go-zookeeper/zk"):
			return s.Package
		case library == "":
			library = s.Package
		}
	}
	return library
}
