package cmdline

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Program is what a user types to start a program, already quoted: "zoobreak", "go tool zoobreak" or "'My Tools/zoobreak'".
type Program string

// Go is the go command.
const Go Program = "go"

// Command is a program and its arguments. Arguments are quoted only by String.
type Command struct {
	Program Program
	Args    []string
}

// With returns the command that starts p with these arguments.
func (p Program) With(args ...string) Command { return Command{p, args} }

// With returns c with more arguments.
func (c Command) With(args ...string) Command { return Command{c.Program, slices.Concat(c.Args, args)} }

// String returns one printable line that a POSIX shell splits into the same arguments.
func (c Command) String() string {
	words := []string{string(c.Program)}
	for _, a := range c.Args {
		words = append(words, Quote(a))
	}
	return strings.Join(words, " ")
}

// Path returns a file name as an argument that cannot be taken for a flag.
func Path(name string) string {
	if name = filepath.ToSlash(name); strings.HasPrefix(name, "-") {
		return "./" + name
	}
	return name
}

// bare matches words that no common shell expands. A leading = is excluded because zsh expands it.
var bare = regexp.MustCompile(`^[\pL\pN/._:@,+-][\pL\pN/._:@,+=-]*$`)

// Quote returns text as one word of a shell command.
func Quote(text string) string {
	switch {
	case bare.MatchString(text):
		return text
	case utf8.ValidString(text) && !strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }):
		return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
	}
	// $'...' is the only quoting that names a control character without containing it.
	var b strings.Builder
	for _, c := range []byte(text) {
		if c < ' ' || c > '~' || c == '\\' || c == '\'' || c == '!' {
			fmt.Fprintf(&b, `\%03o`, c)
		} else {
			b.WriteByte(c)
		}
	}
	return "$'" + b.String() + "'"
}
