package wordline

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// empty stands for the empty word, which would be lost between two blanks.
const empty = "%"

// Join returns the line of some words, without its end.
func Join(words ...string) string {
	size := len(words)
	for _, word := range words {
		size += max(len(word), len(empty))
	}
	var b strings.Builder
	b.Grow(size) // enough unless a word has escapes
	for i, word := range words {
		if i > 0 {
			b.WriteByte(' ')
		}
		writeWord(&b, word)
	}
	return b.String()
}

// writeWord copies the bytes between escapes at once, because a checker may get thousands of paths after each transaction.
func writeWord(b *strings.Builder, word string) {
	const digits = "0123456789ABCDEF"
	if word == "" {
		b.WriteString(empty)
	}
	written := 0
	for i, c := range []byte(word) {
		if c <= ' ' || c > '~' || c == '%' {
			b.WriteString(word[written:i])
			b.Write([]byte{'%', digits[c>>4], digits[c&15]})
			written = i + 1
		}
	}
	b.WriteString(word[written:])
}

// Split returns the words of a line.
func Split(line string) ([]string, error) {
	words := strings.Split(strings.ReplaceAll(line, "\r", " "), " ")
	words = slices.DeleteFunc(words, func(word string) bool { return word == "" })
	if !strings.Contains(line, "%") {
		return words, nil
	}
	for i, word := range words {
		if word == empty {
			words[i] = ""
			continue
		}
		plain, err := url.PathUnescape(word)
		if err != nil {
			return nil, fmt.Errorf("word %d has a %% without two hexadecimal digits", i+1)
		}
		words[i] = plain
	}
	return words, nil
}

// maxFrames bounds what a history keeps of a stack.
const maxFrames = 20

// Frames reads a stack, in which each frame is the three words FUNCTION FILE LINE.
func Frames(words []string) (stack []recorded.Line, err error) {
	for ; len(words) >= 3 && len(stack) < maxFrames; words = words[3:] {
		number, err := strconv.Atoi(words[2])
		if err != nil {
			return nil, fmt.Errorf("the line of a frame is %.20q, which is no number", words[2])
		}
		stack = append(stack, recorded.Line{Function: Text(words[0]), File: Text(words[1]), Number: number})
	}
	return stack, nil
}

// maxText is how many bytes of a message a history keeps.
const maxText = 2000

// Text returns a word that is meant for people, in a form that JSON stores unchanged.
func Text(word string) string {
	return printable.Clip(word, maxText, "?")
}
