package program

import (
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
)

// Flaw names a mistake in the program's script for which the errors of Linux and the shell are misleading. It returns ""
// if there is none.
func (p *Program) Flaw() string {
	files := []string{p.Path}
	if len(p.Args) > 1 && shellName.MatchString(p.Args[0]) {
		files = append(files, p.Args[1])
	}
	for i, file := range files {
		script := p.script(file)
		line, _, _ := strings.Cut(script, "\n")
		interpreter, hasShebang := strings.CutPrefix(line, "#!")
		words := strings.Fields(interpreter)
		switch {
		case script == "" || strings.HasPrefix(script, "\x7fELF"):
		case strings.HasSuffix(line, "\r"):
			return file + " has Windows line endings (CRLF); convert it with dos2unix"
		case i > 0:
		case !hasShebang || len(words) == 0:
			return file + " does not begin with #!; add that line, or put its interpreter before it"
		case !ownfiles.Exists(p.resolve(words[0])):
			return "the first line of " + file + " names " + words[0] + ", which does not exist"
		}
	}
	return ""
}
