package pasted

import (
	"bytes"
	"fmt"
	"regexp"
	"unicode"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/internal/lib/textfile"
)

var fence = regexp.MustCompile("^[ \t]*(?:```+|~~~+)[ \t]*[\\w+.-]*[ \t]*$")

// Repair returns a file without the fences around it, and with plain spaces. Such characters can be data, so it is only for
// a file that cannot be read as it is. It returns nil if there is nothing to repair.
func Repair(file []byte) []byte {
	text, err := textfile.Decode(file)
	if err != nil {
		return nil
	}
	lines := bytes.Split(text, []byte("\n"))
	var filled []int
	for i, line := range lines {
		if utf8.Valid(line) {
			lines[i] = bytes.Map(plain, line)
		}
		if len(bytes.TrimSpace(lines[i])) > 0 {
			filled = append(filled, i)
		}
	}
	if len(filled) == 0 {
		return nil
	}
	first, last := filled[0], filled[len(filled)-1]
	opened := fence.Match(lines[first])
	if opened {
		lines[first] = nil
	}
	if fence.Match(lines[last]) && (opened || lines[last][0] != ' ') { // an indented one may end a text in the file
		lines[last] = nil
	}
	if repaired := bytes.Join(lines, []byte("\n")); !bytes.Equal(repaired, text) {
		return repaired
	}
	return nil
}

// plain returns a space for a rune that looks like one, and -1 for one that has no width and no meaning.
func plain(r rune) rune {
	switch {
	case unicode.Is(unicode.Zs, r):
		return ' '
	case r == '\u200B' || r == '\u2060' || r == '\uFEFF':
		return -1
	}
	return r
}

// OddBlank names the first such rune outside a line of comment, as in "a no-break space (U+00A0)". Line is 0 if there is none.
func OddBlank(file []byte) (line int, name string) {
	text, _ := textfile.Decode(file)
	for i, l := range bytes.Split(text, []byte("\n")) {
		at := bytes.IndexFunc(l, func(r rune) bool { return plain(r) != r })
		if at < 0 || bytes.HasPrefix(bytes.TrimLeft(l, " \t"), []byte("#")) {
			continue
		}
		r, _ := utf8.DecodeRune(l[at:])
		name = "a special space"
		if r == '\u00A0' || r == '\u202F' {
			name = "a no-break space"
		} else if plain(r) < 0 {
			name = "an invisible character"
		}
		return i + 1, fmt.Sprintf("%s (%U)", name, r)
	}
	return 0, ""
}

// Blame adds to the error about a file what pasting has left in it.
func Blame(file []byte, err error) error {
	text, _ := textfile.Decode(file)
	for i, line := range bytes.Split(text, []byte("\n")) {
		if fence.Match(line) && line[0] != ' ' {
			return fmt.Errorf("%w; line %d is a Markdown fence: keep only what is between the fences", err, i+1)
		}
	}
	if line, name := OddBlank(text); line > 0 {
		return fmt.Errorf("%w; line %d has %s", err, line, name)
	}
	return err
}
