package properties

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// A misspelled path makes a property pass in silence. But functions also build paths from numbers and from what they have read,
// and some of those are rightly missing. So paths are grouped by their shape, and one that has existed speaks for its group.

// pathSurvey looks at all that one function has asked for in a run.
type pathSurvey struct {
	tree   *Tree
	log    *history.Log
	listed map[string]bool // the names that it can have got from the tree
	words  map[string]bool // those in the data that it can have read; nil until they are needed
	shapes map[string]string
	// existed has, for each shape with a listed name, the paths that have existed.
	existed map[string][]string
}

// namedPaths returns the value of recorded.Property.Paths.
func (e *evaluation) namedPaths(log *history.Log) *[]recorded.NamedPath {
	t := &e.tree
	s := &pathSurvey{tree: t, log: log, listed: map[string]bool{}, shapes: map[string]string{}, existed: map[string][]string{}}
	patterns := slices.Sorted(maps.Keys(e.patterns))
	var asked, existing []*entry
	for _, n := range t.state.entries { //tidy:order-free fills sets, and lists whose order add ignores
		if t.readAt[n.id] != [aspects]uint64{} {
			asked = append(asked, n)
		}
		if n.existed {
			existing = append(existing, n)
			s.noteName(n, e.watched)
		}
	}
	for _, n := range asked {
		s.add(n.path, func() bool { return n.existed })
	}
	for _, pattern := range patterns {
		s.add(pattern, func() bool {
			return slices.ContainsFunc(existing, func(n *entry) bool { return matches(pattern, n.path) })
		})
	}
	var all []recorded.NamedPath
	for _, shape := range slices.Sorted(maps.Keys(s.shapes)) {
		all = append(all, recorded.NamedPath{Shape: shape, Missing: s.shapes[shape], Existed: s.existed[shape]})
	}
	return recorded.ListOf(declared.SumPaths(all))
}

// notePatterns keeps those of the latest call.
func (e *evaluation) notePatterns() {
	if e.patterns == nil {
		e.patterns, e.watched = map[string]bool{}, map[string]bool{}
	}
	for _, pattern := range e.tree.globs {
		e.patterns[pattern] = true
	}
	for _, pattern := range e.tree.watched {
		e.patterns[pattern], e.watched[pattern] = true, true
	}
}

// noteName keeps the name of a node whose parent the function has listed, or whose changes it has asked for.
func (s *pathSurvey) noteName(n *entry, watched map[string]bool) {
	if n.path == "/" {
		return
	}
	parent := s.tree.state.entries[n.path[:max(1, len(n.path)-len(n.name)-1)]]
	if parent != nil && s.tree.readAt[parent.id][listing] > 0 {
		s.listed[n.name] = true
	}
	for pattern := range watched { //tidy:order-free looks for any
		if matches(pattern, n.path) {
			s.listed[n.name] = true
		}
	}
}

// add keeps the least missing path of each shape, or "" once one has existed.
func (s *pathSurvey) add(path string, existed func() bool) {
	shape := s.shapeOf(path)
	missing, known := s.shapes[shape]
	switch literal := declared.WithoutNumbers(path); {
	case literal != shape && existed():
		s.shapes[shape], s.existed[shape] = "", append(s.existed[shape], literal)
	case known && missing == "":
	case literal == shape && existed():
		s.shapes[shape] = ""
	case (!known || path < missing) && !s.fromData(path):
		s.shapes[shape] = path
	}
}

func (s *pathSurvey) shapeOf(path string) string {
	elements := strings.Split(path, "/")
	for i, name := range elements {
		if s.listed[name] {
			elements[i] = "*"
		} else {
			elements[i] = declared.WithoutNumbers(name)
		}
	}
	return strings.Join(elements, "/")
}

// fromData reports whether the first missing name of a path is empty, or may come from the data of a node.
func (s *pathSurvey) fromData(path string) bool {
	prefix := ""
	for name := range strings.SplitSeq(path[1:], "/") {
		prefix += "/" + name
		if n := s.tree.state.entries[prefix]; n == nil || !n.existed {
			return name == "" || s.dataWords()[name]
		}
	}
	return false
}

func (s *pathSurvey) dataWords() map[string]bool {
	if s.words != nil {
		return s.words
	}
	s.words = map[string]bool{}
	separates := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-_.", r)
	}
	for i := range s.log.Facts {
		f := &s.log.Facts[i]
		if f.Kind != history.NodeChanged || f.Guest == nil {
			continue
		}
		if n := s.tree.state.entries[string(f.Path)]; n != nil && s.tree.readAt[n.id][content] > 0 {
			s.words[f.Guest.Data] = true
			for word := range strings.FieldsFuncSeq(f.Guest.Data+" "+string(f.Guest.Whole), separates) {
				s.words[word] = true
			}
		}
	}
	return s.words
}
