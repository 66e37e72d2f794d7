package textfile

import (
	"bytes"
	"errors"
	"fmt"
	"iter"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

const bom = "\uFEFF"

// replacement is what the decoder writes for damaged UTF-16.
var replacement = []byte("\uFFFD")

// Decode returns the text of a file as UTF-8 without byte-order marks, with "\n" for every line end (CRLF or CR), so
// that line numbers are those that an editor shows. A file is UTF-16 if its mark says so. Other bytes pass through
// unchanged, valid UTF-8 or not. Damaged UTF-16 is refused: replacement characters could make two different values equal.
func Decode(file []byte) ([]byte, error) {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), file)
	if err != nil {
		return nil, err
	}
	text = replace(replace(text, "\r\n", "\n"), "\r", "\n")
	if bytes.IndexByte(text[:min(len(text), 4)], 0) >= 0 {
		return nil, errors.New("the file begins with zero bytes, like UTF-32 or UTF-16 without a byte-order mark; save it as UTF-8")
	}
	if before, _, found := bytes.Cut(text, replacement); found && !bytes.Contains(file, replacement) {
		return nil, fmt.Errorf("line %d: the file is UTF-16 and has a damaged character; save it as UTF-8", 1+bytes.Count(before, []byte("\n")))
	}
	// Files that were concatenated have a mark at the start of each part.
	return replace(bytes.TrimLeft(text, bom), "\n"+bom, "\n"), nil
}

// replace copies the text only if it changes.
func replace(text []byte, old, with string) []byte {
	if !bytes.Contains(text, []byte(old)) {
		return text
	}
	return bytes.ReplaceAll(text, []byte(old), []byte(with))
}

// Lines yields the non-blank lines of a decoded text, without surrounding white space, each with its number from 1.
func Lines(text []byte) iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		n := 0
		for line := range bytes.Lines(text) {
			n++
			if line = bytes.TrimSpace(line); len(line) > 0 && !yield(n, line) {
				return
			}
		}
	}
}
