package properties

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"github.com/zoobreak/zoobreak/internal/lib/textfile"
)

// File is a parsed properties file.
type File struct {
	Lines   []string // as UTF-8, without line ends
	Entries []Entry  // in file order, duplicates included
}

// Entry is one key with its value, both unescaped.
type Entry struct {
	Key, Value  string
	First, Last int // line numbers, from 1; they differ if the entry is continued
}

// blanks are the characters that Java skips.
const blanks = " \t\f"

// Parse reads a file; name is for error messages. Java reads every file as Latin-1. Here that is
// the fallback for what is neither UTF-8 nor UTF-16, so that non-ASCII text means what the
// author saw in the editor.
func Parse(name string, data []byte) (File, error) {
	text, err := decode(data)
	if err != nil {
		return File{}, fmt.Errorf("%s: %w", name, err)
	}
	f := File{Lines: strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")}
	for i := 0; i < len(f.Lines); i++ {
		line, last := logicalLine(f.Lines, i)
		if line != "" {
			e := Entry{First: i + 1, Last: last + 1}
			if e.Key, e.Value, err = splitEntry(line); err != nil {
				return File{}, fmt.Errorf("%s:%d: %w", name, e.First, err)
			}
			f.Entries = append(f.Entries, e)
		}
		i = last
	}
	return f, nil
}

func decode(data []byte) ([]byte, error) {
	text, err := textfile.Decode(data)
	if err != nil || utf8.Valid(text) {
		return text, err
	}
	return charmap.ISO8859_1.NewDecoder().Bytes(text)
}

// logicalLine joins line i with its continuations, and returns the index of the last one. The
// result is empty for a comment, which a backslash does not continue.
func logicalLine(lines []string, i int) (line string, last int) {
	var b strings.Builder
	for ; i < len(lines); i++ {
		part := strings.TrimLeft(lines[i], blanks)
		if b.Len() == 0 && (strings.HasPrefix(part, "#") || strings.HasPrefix(part, "!")) {
			return "", i
		}
		if backslashes := len(part) - len(strings.TrimRight(part, `\`)); backslashes%2 == 0 {
			return b.String() + part, i
		}
		b.WriteString(part[:len(part)-1])
	}
	return b.String(), len(lines) - 1
}

// splitEntry cuts at the first unescaped blank, "=" or ":". Blanks and one of the two signs
// belong to the separator.
func splitEntry(line string) (key, value string, err error) {
	end := 0
	for end < len(line) && !strings.ContainsRune(blanks+"=:", rune(line[end])) {
		if line[end] == '\\' {
			end++ // a logical line never ends in a lone backslash
		}
		end++
	}
	rest := strings.TrimLeft(line[end:], blanks)
	if strings.HasPrefix(rest, "=") || strings.HasPrefix(rest, ":") {
		rest = strings.TrimLeft(rest[1:], blanks)
	}
	if key, err = unescape(line[:end]); err != nil {
		return "", "", err
	}
	value, err = unescape(rest)
	return key, value, err
}

var escapes = map[rune]rune{'t': '\t', 'n': '\n', 'r': '\r', 'f': '\f'}

// unescape works in UTF-16, because two \u escapes may form a surrogate pair.
func unescape(s string) (string, error) {
	var units []uint16
	for in := []rune(s); len(in) > 0; in = in[1:] {
		r := in[0]
		if r == '\\' {
			in = in[1:]
			r = in[0]
			if control, ok := escapes[r]; ok {
				r = control
			} else if r == 'u' {
				digits := string(in[1:min(5, len(in))])
				n, err := strconv.ParseUint(digits, 16, 16)
				if err != nil || len(digits) != 4 {
					return "", fmt.Errorf(`\u must be followed by four hexadecimal digits, not %q; write a backslash as \\`, digits)
				}
				units, in = append(units, uint16(n)), in[4:]
				continue
			}
		}
		units = utf16.AppendRune(units, r)
	}
	return string(utf16.Decode(units)), nil
}

// Escape returns a value in a form that both Parse and Java read back unchanged.
func Escape(value string) string {
	var b strings.Builder
	for i, u := range utf16.Encode([]rune(value)) {
		switch {
		case u == '\\' || u == ' ' && i == 0:
			b.WriteString(`\` + string(rune(u)))
		case u < ' ' || u > '~':
			fmt.Fprintf(&b, `\u%04x`, u)
		default:
			b.WriteByte(byte(u))
		}
	}
	return b.String()
}
