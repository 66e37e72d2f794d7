package secret

import (
	"slices"
	"strings"
)

// Mask replaces secrets. A nil Mask has none. No method changes its argument.
type Mask struct {
	forms  map[string][]string // by their first minLength bytes
	begins [256][256]bool      // their first two bytes, which rule out most positions without a lookup
	public string
}

// NewMask returns nil if none of the values is a secret. Public are names that reports must show, such as those of roles:
// a value that is part of one cannot be hidden.
func NewMask(values []Value, public []string) *Mask {
	var m *Mask
	names := strings.Join(public, "\x00")
	for _, v := range values {
		for _, part := range v.parts() {
			if !part.isSecret() || strings.Contains(names, part.Text) {
				continue
			}
			if m == nil {
				m = &Mask{forms: map[string][]string{}, public: names}
			}
			m.add(part.Text)
		}
	}
	return m
}

func (m *Mask) add(text string) {
	for _, form := range encodings(text) {
		if head := form[:minLength]; !slices.Contains(m.forms[head], form) {
			m.forms[head] = append(m.forms[head], form)
			m.begins[form[0]][form[1]] = true
		}
	}
}

// Text returns a text without secrets.
func (m *Mask) Text(s string) string {
	if masked := m.replace([]byte(s)); masked != nil {
		return string(masked)
	}
	return s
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
	for at := 0; m != nil && at+minLength <= len(b); at++ {
		if !m.begins[b[at]][b[at+1]] {
			continue
		}
		n := m.match(b[at:])
		if n > 0 && masked == nil {
			masked = slices.Clone(b)
		}
		for i := range n {
			masked[at+i] = '*'
		}
	}
	return masked
}

// minPrefix is how much of the start of a secret is recognized in the middle of a text. Messages are often truncated.
const minPrefix = 12

// match returns the length of the secret with which b begins, or 0.
func (m *Mask) match(b []byte) (longest int) {
	for _, form := range m.forms[string(b[:minLength])] {
		n := minLength
		for n < len(form) && n < len(b) && form[n] == b[n] {
			n++
		}
		isTruncated := n >= minPrefix || n == len(b)
		if n == len(form) || isTruncated && !strings.Contains(m.public, form[:n]) {
			longest = max(longest, n)
		}
	}
	return longest
}
