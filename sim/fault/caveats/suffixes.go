package caveats

import (
	"slices"
	"strings"
	"unicode"
)

// suffixes judges the letters in a name that has a number too. They tell the kind of a node, as in read-0000000007, or they are
// a random id that happens to have no digit, as in n1.JAUG. A process has few ids, so a run has little evidence, and the spelling
// must decide most cases: a fault takes the name of its class at once.
type suffixes struct {
	off      bool // all are words
	places   map[place]*fillers
	creators map[filler]int // the first client that created a node with it
	shared   map[filler]bool
}

// place is where names of one directory have a part of some length.
type place struct {
	dir                  string // its shape
	index, parts, length int
}

type filler struct {
	place
	word string
}

// fillers is what a place has had.
type fillers struct {
	words []string
	mixed bool // a part with both letters and digits
}

// mostKinds is how many words of one length can tell kinds of nodes apart. More are ids.
const mostKinds = 2

func (f *fillers) vary() bool { return f != nil && (f.mixed || len(f.words) > mostKinds) }

// fillerOf returns the i-th part of a name, if another part is an id. A sequential node and the request that creates it differ in
// their last part, so that does not count if it is a number.
func fillerOf(dir string, parts []string, i int) (_ filler, besideID bool) {
	others := slices.Delete(wordsOf(parts), i, i+1)
	count := len(parts)
	if last := count - 1; i < last && strings.TrimFunc(parts[last], isDigit) == "" {
		count--
	}
	return filler{place{dir, i, count, len(parts[i])}, parts[i]}, slices.Contains(others, "*")
}

// see learns from a name that a client has used, and reports whether that may change a shape.
func (s *suffixes) see(client int, dir, name string, creates bool) (changed bool) {
	if s.places == nil {
		s.places, s.creators, s.shared = map[place]*fillers{}, map[filler]int{}, map[filler]bool{}
	}
	parts := partsOf(name)
	for i, part := range parts {
		f, besideID := fillerOf(dir, parts, i)
		if !besideID {
			continue
		}
		changed = s.add(f) || changed
		if creates && !strings.ContainsFunc(part, notLetter) {
			changed = s.created(client, f) || changed
		}
	}
	return changed
}

func (s *suffixes) add(f filler) (changed bool) {
	had := s.places[f.place]
	if had == nil {
		had = &fillers{}
		s.places[f.place] = had
	}
	switch {
	case had.vary():
		return false
	case strings.ContainsFunc(f.word, notLetter):
		had.mixed = strings.ContainsFunc(f.word, unicode.IsLetter)
	case !slices.Contains(had.words, f.word):
		had.words = append(had.words, f.word)
	}
	return had.vary()
}

// created notes a word of the program: no two clients create nodes with one random id.
func (s *suffixes) created(client int, f filler) (changed bool) {
	first, known := s.creators[f]
	if !known {
		s.creators[f] = client
	}
	if !known || first == client || s.shared[f] {
		return false
	}
	s.shared[f] = true
	return true
}

// isID reports whether the i-th part of a name is an id beside another.
func (s *suffixes) isID(dir, name string, i int) bool {
	f, besideID := fillerOf(dir, partsOf(name), i)
	marker := strings.Contains(name, "__"+f.word+"__")
	if s.off || !besideID || marker || s.shared[f] {
		return false
	}
	return s.places[f.place].vary() || looksRandom(f.word)
}

// looksRandom reports whether letters are spelled as no word in a name usually is: with many capitals, or without a vowel.
func looksRandom(word string) bool {
	capitals := 0
	for _, r := range word {
		if unicode.IsUpper(r) {
			capitals++
		}
	}
	return capitals >= 2 && 3*capitals > len(word) || len(word) >= 5 && !strings.ContainsAny(strings.ToLower(word), "aeiouy")
}
