package caveats

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// spellings gives paths their shapes by their spelling alone. It has the shapes of the names in each directory.
type spellings map[string][]string

// mostSiblings is how many shapes a directory has before further names count as data, such as the names of users.
const mostSiblings = 6

func (below spellings) shapeOf(path wire.Path) (shape string) {
	for name := range strings.SplitSeq(strings.TrimPrefix(string(path), "/"), "/") {
		name = shapeOfName(name)
		switch known := below[shape]; {
		case slices.Contains(known, name):
		case len(known) < mostSiblings:
			below[shape] = append(known, name)
		default:
			name = "*"
		}
		shape += "/" + name
	}
	return shape
}

// shapeOfName keeps the words of a node's name, and replaces each series of numbers and identifiers by *. The result has only
// ASCII letters, dashes and stars, so it is one word of a clause.
func shapeOfName(name string) string { return joinParts(wordsOf(name)) }

func joinParts(parts []string) string { return strings.Join(slices.Compact(parts), "-") }

func partsOf(name string) []string {
	return strings.FieldsFunc(name, func(r rune) bool { return r == '-' || r == '_' || r == '.' || r == ':' })
}

// wordsOf returns the parts of a name, with * for each that cannot be a word.
func wordsOf(name string) []string {
	numbered := strings.ContainsAny(name, "0123456789")
	parts := partsOf(name)
	for i, part := range parts {
		hexadecimal := numbered && strings.Trim(part, "abcdefABCDEF") == "" // a part of a UUID may lack digits
		initial := len(part) == 1 && len(parts) > 1                         // as in client-A
		if hexadecimal || initial || strings.ContainsFunc(part, notLetter) {
			parts[i] = "*"
		}
	}
	return parts
}

func notLetter(r rune) bool { return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') }
