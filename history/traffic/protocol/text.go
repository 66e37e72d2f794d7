package protocol

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// How much is shown, in bytes.
const (
	maxLine  = 220
	maxValue = 100
)

// line makes one line of a text. Of a long one it keeps both ends: a statement ends with its condition and its parameters.
func line(text string) string { return shorten(strings.Join(strings.Fields(text), " "), maxLine) }

// shorten splits no short word, because a part of a number or an id would read as another one.
func shorten(text string, most int) string {
	if len(text) > most {
		text = strings.TrimSpace(text[:wordBoundary(text, most*2/3, -1)]) + " ... " + strings.TrimSpace(text[wordBoundary(text, len(text)-most/3, 1):])
	}
	return strings.ToValidUTF8(text, "?")
}

// wordBoundary returns the first offset in a direction that is not inside a word, or else the one at which it began.
func wordBoundary(text string, from, direction int) int {
	const longestWord = 20
	inWord := func(b byte) bool { return b >= utf8.RuneSelf || unicode.IsLetter(rune(b)) || unicode.IsDigit(rune(b)) }
	for n := range longestWord {
		if at := from + n*direction; at == 0 || at == len(text) || !inWord(text[at-1]) || !inWord(text[at]) {
			return at
		}
	}
	return from
}

func isText(b []byte) bool {
	return utf8.Valid(b) && !bytes.ContainsFunc(b, func(r rune) bool { return !unicode.IsPrint(r) && !unicode.IsSpace(r) })
}

// value shows a body, an argument or a column.
func value(b []byte) string {
	if isText(b) {
		return shorten(string(b), maxValue)
	}
	return "(" + printable.Count(len(b), "byte") + ")"
}

// isTLS reports whether the bytes begin with a record of a TLS handshake, or of encrypted data.
func isTLS(b []byte) bool {
	const handshake, applicationData = 22, 23
	return len(b) > 5 && (b[0] == handshake || b[0] == applicationData) && b[1] == 3 && 1 <= b[2] && b[2] <= 4
}

// describe shows bytes that no decoder understands. Of binary data it shows the strings, as strings(1) does.
func describe(data []byte, length int, encrypted bool) (text string, binary []byte) {
	const shortest, searched = 4, 4096
	switch {
	case len(data) == 0:
		return printable.Count(length, "byte") + " (not kept)", nil
	case encrypted:
		return printable.Count(len(data), "byte") + " of TLS", nil
	case isText(data):
		return `"` + line(string(data)) + `"`, nil
	}
	var words []string
	for word := range bytes.FieldsFuncSeq(data[:min(len(data), searched)], func(r rune) bool { return r < ' ' || r > '~' }) {
		if len(word) >= shortest && !isNoise(word) {
			words = append(words, `"`+string(word)+`"`)
		}
	}
	text = printable.Count(len(data), "undecoded byte")
	if len(words) > 0 {
		text += " with " + strings.Join(words, " ")
	}
	return line(text), data
}

// isNoise reports whether a string is short and has odd characters, like those that hashes contain by chance.
func isNoise(word []byte) bool {
	return len(word) < 8 && bytes.ContainsAny(word, "!\"#$%&'()*+,;<>?@[\\]^`{|}~")
}
