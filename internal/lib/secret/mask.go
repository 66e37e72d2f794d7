package secret

import (
	"bytes"
	"cmp"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
)

// Mask replaces secrets. A nil Mask has none. No method changes its argument.
type Mask struct {
	forms  map[string][]form // by their first minLength bytes
	begins [256][4]uint64    // a bit for their first two bytes, which rules out most positions without a lookup
	short  []string          // the secrets of fewer bytes
	public []string
	// masksWords also masks a word inside a longer name, and the first words of a secret.
	masksWords bool
}

// form is a secret in one encoding.
type form struct{ text, secret string }

// newMask returns nil if there are no secrets.
func newMask(secrets, public []string) *Mask { return (*Mask)(nil).with(secrets, public) }

// with returns a mask that has more secrets.
func (m *Mask) with(secrets, public []string) *Mask {
	if secrets = maskable(secrets); len(secrets) == 0 {
		return m
	}
	more := &Mask{forms: map[string][]form{}, public: public}
	if m != nil {
		more.forms, more.begins, more.short = maps.Clone(m.forms), m.begins, slices.Clip(m.short)
	}
	for _, secret := range secrets {
		if len(secret) < minLength {
			if !slices.Contains(more.short, secret) {
				more.short = append(more.short, secret)
			}
			continue
		}
		for _, text := range encodings(secret) {
			if head, f := text[:minLength], (form{text, secret}); !slices.Contains(more.forms[head], f) {
				more.forms[head] = append(slices.Clip(more.forms[head]), f)
				more.begins[text[0]][text[1]/64] |= 1 << (text[1] % 64)
			}
		}
	}
	return more
}

// Union returns a mask with the secrets of both. That is m itself if the other has no more.
func (m *Mask) Union(other *Mask) *Mask {
	if m == nil || other == nil {
		return cmp.Or(m, other)
	}
	more := slices.DeleteFunc(slices.Clone(other.short), func(secret string) bool { return slices.Contains(m.short, secret) })
	for head, forms := range other.forms {
		for _, f := range forms {
			if !slices.Contains(m.forms[head], f) {
				more = append(more, f.secret)
			}
		}
	}
	return m.with(more, m.public)
}

// IsMasked reports whether a text may have been masked.
func IsMasked(text string) bool { return strings.Contains(text, strings.Repeat("*", minShortLength)) }

// Text returns a text without secrets.
func (m *Mask) Text(s string) string {
	if masked := m.replace([]byte(s)); masked != nil {
		return string(masked)
	}
	return s
}

// Words returns the words of a command without secrets. The path of a real file stays, because the command needs it.
func (m *Mask) Words(command []string) []string {
	command = slices.Clone(command)
	for i, word := range command {
		if masked := m.Text(word); masked != word {
			if _, err := os.Stat(word); err != nil {
				command[i] = masked
			}
		}
	}
	return command
}

// Bytes returns data without secrets.
func (m *Mask) Bytes(b []byte) []byte {
	if masked := m.replace(b); masked != nil {
		return masked
	}
	return b
}

// replace returns a masked copy, or nil if there is nothing to mask. It searches the original, so secrets may overlap.
func (m *Mask) replace(b []byte) (masked []byte) {
	m.search(b, func(at, n int, _ form) {
		if masked == nil {
			masked = slices.Clone(b)
		}
		for i := range n {
			masked[at+i] = '*'
		}
	})
	return masked
}

// Spans returns where each secret in a text begins and ends.
func (m *Mask) Spans(text string) (all [][2]int) {
	m.search([]byte(text), func(at, n int, _ form) { all = append(all, [2]int{at, at + n}) })
	return all
}

// Covers reports whether a text is another, or that with some secrets masked.
func Covers(masked, text string) bool {
	if len(masked) != len(text) || !IsMasked(masked) {
		return masked == text
	}
	for i := range len(text) {
		if masked[i] != text[i] && masked[i] != '*' {
			return false
		}
	}
	return true
}

// find returns the secrets of which b has the whole.
func (m *Mask) find(b []byte) (all []string) {
	m.search(b, func(_, n int, f form) {
		if n == len(f.text) && !slices.Contains(all, f.secret) {
			all = append(all, f.secret)
		}
	})
	return all
}

// search calls found for each place at which b has a secret, or its first n bytes.
func (m *Mask) search(b []byte, found func(at, n int, f form)) {
	if m == nil {
		return
	}
	m.searchShort(b, found)
	for at := 0; at+minLength <= len(b); at++ {
		if m.begins[b[at]][b[at+1]/64]&(1<<(b[at+1]%64)) == 0 {
			continue
		}
		for _, f := range m.forms[string(b[at:at+minLength])] {
			n := minLength
			for n < len(f.text) && at+n < len(b) && f.text[n] == b[at+n] {
				n++
			}
			if (n == len(f.text) || m.isTruncated(b[at:], n)) && !m.isInName(b, at, n) {
				found(at, n, f)
			}
		}
	}
}

// minPrefix is how much of the start of a secret is recognized without a sign that the rest was cut off.
const minPrefix = 12

var (
	words = regexp.MustCompile(`^[A-Za-z]?[a-z ./:_-]*$`)
	// joinedBefore and joinedAfter match the two bytes that join a word to another, as in "example-rows" or "my_example".
	joinedBefore, joinedAfter = regexp.MustCompile(`^[A-Za-z][_-]$`), regexp.MustCompile(`^[._-][A-Za-z]$`)
	// identifier matches what can begin the name of a source file, and sourceName the rest of it.
	identifier = regexp.MustCompile(`^[A-Za-z_/-]+\d{0,2}$`)
	sourceName = regexp.MustCompile(`^[\w-]*\.(?:go|py|java|kt|scala|js|ts|rb|c)\b`)
)

const maxRestOfName = 80

// isTruncated reports whether the first n bytes of b, with which a secret begins, are that secret and not mere words of it.
func (m *Mask) isTruncated(b []byte, n int) bool {
	if m.masksWords && (n >= minPrefix || n == len(b)) {
		return true
	}
	hasEllipsis := bytes.HasPrefix(b[n:], []byte("...")) || bytes.HasPrefix(b[n:], []byte("…"))
	return hasEllipsis || (n >= minPrefix || n == len(b)) && !words.Match(b[:n])
}

// isInName reports whether n bytes of b are part of a name. Asterisks there would spoil the name, and give the secret away.
func (m *Mask) isInName(b []byte, at, n int) bool {
	text := b[at : at+n]
	for _, name := range m.public {
		if i := strings.Index(name, string(text)); 0 <= i && i <= at && bytes.HasPrefix(b[at-i:], []byte(name)) {
			return true
		}
	}
	if !m.masksWords && identifier.Match(text) && sourceName.Match(b[at+n:min(len(b), at+n+maxRestOfName)]) {
		return true
	}
	isJoined := joinedBefore.Match(b[max(0, at-2):at]) || joinedAfter.Match(b[at+n:min(len(b), at+n+2)])
	return isJoined && !m.masksWords && plainWord.Match(text)
}
