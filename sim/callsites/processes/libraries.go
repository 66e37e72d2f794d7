package processes

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// The code under test may be a jar or an installed package. Its frames then count as the user's.

// testedPackage is a prefix of Java's classes, or a package of Python, written with dots.
type testedPackage struct {
	name string
	seen bool // in some stack
}

func (p *testedPackage) has(s history.Site) bool { return InPackage(s, p.name) }

// InPackage reports whether a frame is in a package that a test has named.
func InPackage(s history.Site, name string) bool {
	if isOfJava(s) {
		return strings.HasPrefix(s.Function, name+".") || strings.HasPrefix(s.Function, name+"$")
	}
	dir, file := "/"+strings.ReplaceAll(name, ".", "/"), "/"+s.File
	if _, installed, found := strings.Cut(file, "-packages/"); found { // a virtual environment may be in a folder with that name
		file = "/" + installed
	}
	return strings.Contains(file, dir+"/") || strings.HasSuffix(file, dir+".py")
}

// isTested reports whether a frame is in a package under test. The client's own work never is, because requests are followed through it.
func (c *Collector) isTested(s history.Site) (tested bool) {
	for i := range c.tested {
		if p := &c.tested[i]; p.has(s) {
			p.seen, tested = true, true
		}
	}
	return tested && !isClientCore(s) && !isRetryWrapper(s)
}

var (
	javaClient = regexp.MustCompile(`(^|\.)(org\.apache\.(zookeeper|curator)|org\.I0Itec\.zkclient|shaded\.(.*\.)?(zookeeper|curator)\d*)(\.|$)`)
	// retryWrapper matches a method that only repeats what it is given, and any method of a class or a module for that.
	retryWrapper = regexp.MustCompile(`(?i)retry\w*[.$]|(^|[._])(call|do|run|execute)?_?(with_?)?retr(y|ies)(_?(until\w+|loop|operation))?$`)
	// notTested matches the packages of Python that only run or wrap other code.
	notTested = regexp.MustCompile(`^(_pytest|pluggy|gevent|eventlet|tenacity|backoff|retrying|wrapt|decorator)$`)
)

// isOfClient reports whether a frame is in ZooKeeper's client, Curator, zkclient or kazoo.
func isOfClient(s history.Site) bool {
	if isOfJava(s) {
		return s.Origin == frames.InDependency && javaClient.MatchString(s.Package)
	}
	return s.Origin == frames.InDependency && strings.Contains(s.File, "kazoo/")
}

// isClientCore is false for the recipes of those libraries.
func isClientCore(s history.Site) bool {
	isRecipe := strings.Contains(s.File, "/recipe") || strings.Contains(s.Package, ".x.discovery")
	return !isRecipe && isOfClient(s)
}

func isRetryWrapper(s history.Site) bool {
	return retryWrapper.MatchString(ShortName(s)) || path.Base(s.File) == "retry.py"
}

// packageOf returns the name that a library's frame has in common with the rest of that library, or "" if it cannot be under test.
func packageOf(s history.Site) string {
	if isOfClient(s) || s.Origin == history.InStandard || s.Origin == history.InSimulator {
		return ""
	}
	if !isOfJava(s) {
		_, installed, _ := strings.Cut(s.File, "-packages/")
		name, _, _ := strings.Cut(strings.TrimSuffix(installed, ".py"), "/")
		return notTested.ReplaceAllString(name, "")
	}
	names := strings.Split(s.Package, ".")
	if s.Origin == frames.InDependency { // of a well-known library, only its part for ZooKeeper
		return strings.Join(names[:slices.Index(names, "zookeeper")+1], ".")
	}
	length := 2
	if sharedPrefix.MatchString(s.Package) {
		length++
	}
	return strings.Join(names[:min(length, len(names))], ".")
}

// sharedPrefix matches the packages whose first two names belong to many projects.
var sharedPrefix = regexp.MustCompile(`^(org\.(apache|eclipse)|(com|io)\.(github|google))\.`)

// noteTested takes for the code under test each library through which a test's own file has reached a client of ZooKeeper.
func (g *Guest) noteTested(stack []history.Site) {
	first := g.firstOfUser(stack)
	if first == len(stack) || !frames.IsTestFile(stack[first].File) || !slices.ContainsFunc(stack[:first], isOfClient) {
		return
	}
	for _, s := range stack[slices.IndexFunc(stack, isOfClient):first] {
		name := packageOf(s)
		if name != "" && !slices.ContainsFunc(g.tested, func(p testedPackage) bool { return p.name == name }) {
			g.tested = append(g.tested, testedPackage{name: name, seen: true})
		}
	}
}

// libraryLines returns the frames of recipes and other libraries among those that the user's code has called.
func (g *Guest) libraryLines(called []history.Site) []recorded.Line {
	hadLines := g.hasLines
	defer func() { g.hasLines = hadLines }()
	return g.linesOf(called, func(s history.Site) bool {
		switch {
		case isSynthetic(s) || s.Origin == history.InStandard || s.Origin == history.InSimulator:
			return false
		case isOfClient(s):
			named := slices.ContainsFunc(g.tested, func(p testedPackage) bool { return p.has(s) })
			return (named || !isClientCore(s)) && !isRetryWrapper(s)
		}
		return packageOf(s) != "" && !isRetryWrapper(s)
	})
}

// callingLines returns the frames of recipes that have called the user's code. They decided what its listener is told.
func (g *Guest) callingLines(stack []history.Site) []recorded.Line {
	callers := slices.Clone(stack[g.firstOfUser(stack):])
	return g.libraryLines(slices.DeleteFunc(callers, func(s history.Site) bool { return !isOfClient(s) || g.isUsers(s) }))
}
