package goroutines

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites"
)

// This file finds the lines of the libraries that stand between the user's code and ZooKeeper's client.

// siteOf returns what the callers of a client's package have in common. A library's own goroutine has no lines of the user's, so
// those of the library take their place.
func (t *Tracker) siteOf(callers []*goroutine, client string) callsites.Site {
	site := callsites.Site{Lines: sharedLines(callers)}
	if len(callers) == 0 || slices.ContainsFunc(callers, func(g *goroutine) bool { return !slices.Equal(g.Stack.foreign, callers[0].Stack.foreign) }) {
		return site
	}
	s := callers[0].Stack
	for _, f := range s.foreign {
		if f.Package == client && !strings.Contains(f.Function, "Lock") { // the only recipe of such a package
			continue
		}
		if f.Package != client && !slices.Contains(t.libraries, repositoryOf(f)) {
			t.libraries = append(t.libraries, repositoryOf(f))
		}
		site.Library = append(site.Library, t.libraryLine(f))
	}
	if len(s.own) == 0 && len(t.linesOf(s)) > 0 {
		return callsites.Site{Lines: site.Library}
	}
	return site
}

// linesOf returns the user's lines of a stack, or else those of the libraries that have made requests.
func (t *Tracker) linesOf(s *Stack) (lines []recorded.Line) {
	if len(s.own) > 0 {
		return s.own
	}
	for _, f := range s.foreign {
		if slices.Contains(t.libraries, repositoryOf(f)) {
			lines = append(lines, t.libraryLine(f))
		}
	}
	return lines
}

// repositoryOf stands in for the module of a frame, which the binary of a test does not list.
func repositoryOf(f history.Site) string {
	const hostOwnerAndName = 3
	parts := strings.Split(f.Package, "/")
	return strings.Join(parts[:min(len(parts), hostOwnerAndName)], "/")
}

// libraryLine names the file by its import path, which is the same on every machine.
func (t *Tracker) libraryLine(f history.Site) recorded.Line {
	file := path.Join(f.Package, path.Base(f.File))
	t.store.Locate(file, f.File)
	_, function, _ := strings.Cut(plainName(f), ".")
	return recorded.Line{File: file, Number: f.Line, Function: function}
}
