package secret

import (
	"slices"
	"sync/atomic"
)

// Set has the secrets of a run, and the suspects, which become secrets when a program sends them. It is immutable.
// A nil Set is empty.
type Set struct {
	secrets, suspects, public []string
	known, cautious           *Mask
	values                    []Value // those that have been classified
}

// latest saves classifying the same values for each run of a hunt, which would take longer than a short run does.
var latest atomic.Pointer[Set]

// NewSet classifies values. Public are names that reports must show, such as those of roles: nothing inside one is masked.
func NewSet(values []Value, public []string) *Set {
	if s := latest.Load(); s != nil && slices.Equal(s.values, values) && slices.Equal(s.public, public) {
		return s
	}
	secrets, suspects := classifyAll(values)
	s := newSet(secrets, suspects, public)
	s.values = values
	latest.Store(s)
	return s
}

func classifyAll(values []Value) (secrets, suspects []string) {
	for _, v := range values {
		sure, unsure := v.classify()
		secrets, suspects = append(secrets, sure...), append(suspects, unsure...)
	}
	return secrets, suspects
}

func newSet(secrets, suspects, public []string) *Set {
	s := &Set{secrets: maskable(secrets), suspects: maskable(suspects), public: public}
	s.known, s.cautious = newMask(s.secrets, public), newMask(slices.Concat(s.secrets, s.suspects), public)
	return s
}

func maskable(texts []string) []string {
	texts = slices.DeleteFunc(slices.Clone(texts), func(text string) bool { return len(text) < minShortLength })
	slices.Sort(texts)
	return slices.Compact(texts)
}

// With returns the set with more secrets.
func (s *Set) With(secrets []string) *Set {
	isNew := func(text string) bool { return len(text) >= minShortLength && !slices.Contains(s.secrets, text) }
	if s == nil || !slices.ContainsFunc(secrets, isNew) {
		return s
	}
	more := *s
	more.secrets = maskable(slices.Concat(s.secrets, secrets))
	more.known, more.cautious = s.known.with(secrets, s.public), s.cautious.with(secrets, s.public)
	return &more
}

// WithValues returns the set with the secrets and suspects in more values.
func (s *Set) WithValues(values []Value) *Set {
	if s == nil {
		return nil
	}
	values = slices.DeleteFunc(slices.Clone(values), func(v Value) bool { return slices.Contains(s.values, v) })
	if len(values) == 0 {
		return s
	}
	secrets, suspects := classifyAll(values)
	more := *s.With(secrets)
	more.values, more.suspects = slices.Concat(s.values, values), maskable(slices.Concat(s.suspects, suspects))
	more.cautious = more.cautious.with(suspects, s.public)
	return &more
}

// After returns the set once programs have sent these streams: with the logins in them, and the suspects that they contain.
func (s *Set) After(streams [][]byte) *Set {
	if s == nil {
		return nil
	}
	var found []string
	for _, stream := range streams {
		found = slices.Concat(found, loginsInStream(stream), s.cautious.find(stream))
	}
	return s.With(found)
}

// WithSuspects returns the set in which all suspects are secrets.
func (s *Set) WithSuspects() *Set {
	if s == nil {
		return nil
	}
	return s.With(s.suspects)
}

// Mask masks the secrets.
func (s *Set) Mask() *Mask {
	if s == nil {
		return nil
	}
	return s.known
}

// Cautious masks the suspects too. It is for what is written before it is known what the programs send.
func (s *Set) Cautious() *Mask {
	if s == nil {
		return nil
	}
	return s.cautious
}

// Widest masks all that any run or release may have masked in a signature. It is only for matching stored ones.
func (s *Set) Widest() *Mask {
	if s.Cautious() == nil {
		return nil
	}
	widest := *s.cautious
	widest.masksWords = true
	return &widest
}
