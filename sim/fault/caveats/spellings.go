package caveats

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// spellings gives paths their shapes by their spelling alone.
type spellings struct {
	below map[string][]string  // the shapes of the names in each directory
	known map[wire.Path]string // the results of shapeOf, which never change
}

// mostSiblings is how many shapes a directory has before further names count as data, such as the names of users.
const mostSiblings = 6

func (s *spellings) shapeOf(path wire.Path) string {
	shape, found := s.known[path]
	if found {
		return shape
	}
	if s.known == nil {
		s.below, s.known = map[string][]string{}, map[wire.Path]string{}
	}
	for name := range strings.SplitSeq(strings.TrimPrefix(string(path), "/"), "/") {
		name = ShapeOfName(name)
		switch known := s.below[shape]; {
		case slices.Contains(known, name):
		case len(known) < mostSiblings:
			s.below[shape] = append(known, name)
		default:
			name = "*"
		}
		shape += "/" + name
	}
	s.known[path] = shape
	return shape
}

// ShapeOfName keeps the words of a node's name, and replaces each series of numbers and identifiers by *. The result has only
// ASCII letters, dashes and stars, so it is one word of a clause.
func ShapeOfName(name string) string { return joinParts(wordsOf(partsOf(name))) }

func joinParts(parts []string) string { return strings.Join(slices.Compact(parts), "-") }

func partsOf(name string) []string {
	return strings.FieldsFunc(name, func(r rune) bool { return r == '-' || r == '_' || r == '.' || r == ':' })
}

// wordsOf returns the parts of a name, with * for each that cannot be a word.
func wordsOf(parts []string) []string {
	words := make([]string, len(parts))
	numbered := slices.ContainsFunc(parts, func(part string) bool { return strings.ContainsFunc(part, isDigit) })
	for i, part := range parts {
		hexadecimal := numbered && !strings.ContainsFunc(part, notHexLetter) // a part of a UUID may lack digits
		initial := len(part) == 1 && len(parts) > 1                          // as in client-A
		words[i] = part
		if hexadecimal || initial || strings.ContainsFunc(part, notLetter) {
			words[i] = "*"
		}
	}
	return words
}

func isDigit(r rune) bool      { return '0' <= r && r <= '9' }
func notLetter(r rune) bool    { return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') }
func notHexLetter(r rune) bool { return (r < 'a' || r > 'f') && (r < 'A' || r > 'F') }
