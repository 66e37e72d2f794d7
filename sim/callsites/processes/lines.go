package processes

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// isOfJava goes by the file, because both languages have functions without a package.
func isOfJava(s history.Site) bool { return s.Package != "" || isJVMSource(s.File) }

// isUsers says whose a frame is. Names do not tell the user's Java from that of an unknown library. So once the project is known
// to have source of this guest, only what it has counts.
func (g *Guest) isUsers(s history.Site) bool {
	switch {
	case s.Origin == history.InStandard || s.Origin == history.InSimulator:
		return false
	case g.isTested(s) && !isSynthetic(s):
		g.inProject = g.inProject || isOfJava(s) && g.sources.findJava(s) != ""
		return true
	case !isOfJava(s):
		return frames.IsUsers(s) && s.Line > 0
	case isSynthetic(s):
		return false
	case g.sources.findJava(s) != "":
		g.inProject = true
		return true
	}
	return frames.IsUsers(s) && !g.inProject
}

// firstOfUser returns the index of the user's innermost frame, or the length of the stack.
func (g *Guest) firstOfUser(stack []history.Site) int {
	for i := 0; !g.inProject && i < len(stack); i++ {
		g.isUsers(stack[i]) // an outer frame may be the first that is found in the project
	}
	if i := slices.IndexFunc(stack, g.isUsers); i >= 0 {
		return i
	}
	return len(stack)
}

// called returns the function that the user's code has called, if the stack shows one.
func (g *Guest) called(stack []history.Site) history.Site {
	if i := g.firstOfUser(stack); i > 0 {
		return stack[i-1]
	}
	return history.Site{}
}

// userLines returns the user's calls in a stack, innermost first.
func (g *Guest) userLines(stack []history.Site) []recorded.Line {
	lines := g.linesOf(stack[g.firstOfUser(stack):], g.isUsers)
	if lines == nil && slices.ContainsFunc(stack, lacksLines) {
		g.problem = cmp.Or(g.problem, "its classes were compiled without line numbers")
	}
	return lines
}

// isOfUnknownJar reports whether a frame is of Java, and in none of the well-known libraries.
func isOfUnknownJar(s history.Site) bool { return isOfJava(s) && frames.IsUsers(s) && !isSynthetic(s) }

// isSynthetic reports whether Java's compiler has made a method.
func isSynthetic(s history.Site) bool { return s.Line == 0 || strings.Contains(s.Function, ".access$") }

func (g *Guest) linesOf(stack []history.Site, counts func(history.Site) bool) (lines []recorded.Line) {
	for _, s := range stack {
		if !counts(s) {
			continue
		}
		var real string
		if isOfJava(s) {
			real = g.sources.findJava(s)
		} else {
			real = g.realFile(s.File)
		}
		file := cmp.Or(g.sources.shown(real), s.File)
		g.store.Locate(file, real)
		lines, g.hasLines = append(lines, recorded.Line{File: file, Number: s.Line, Function: ShortName(s)}), true
	}
	return lines
}

func lacksLines(s history.Site) bool {
	return frames.IsUsers(s) && s.Line == 0 && !strings.Contains(s.Function, "$")
}

// decoration is what compilers add to the names of lambdas, anonymous classes and nested functions.
var decoration = regexp.MustCompile(`lambda\$|\$anonfun\$|\$lambda|\$\d+|<locals>\.`)

// nesting writes the names of nested classes with dots.
var nesting = strings.NewReplacer("$.", ".", "$", ".")

// ShortName returns "Gate.pass" for a lambda in org.example.Gate.pass.
func ShortName(s history.Site) string {
	name := s.Function
	if s.Package != "" {
		name = strings.TrimPrefix(name, s.Package+".")
	}
	return nesting.Replace(decoration.ReplaceAllString(name, ""))
}
