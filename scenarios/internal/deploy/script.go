package deploy

import (
	"regexp"
	"strings"
)

// Script lists the commands of a shell script. A run sees which processes fail; only the source shows whether the script
// expects that, as in "until ping; do".
type Script struct {
	Name     string // for people: "the probe"
	Commands []ScriptCommand
	// IsCheck says that a pass rests on the script's success.
	IsCheck bool
	// DroppedTests has the source of a check's comparisons whose result is lost.
	DroppedTests []string
}

// ScriptCommand is a simple command of a Script.
type ScriptCommand struct {
	Source  string
	Program string         // its first word; empty if that is not a literal
	Args    *regexp.Regexp // matches its arguments, joined by blanks, whatever its expansions yield
	Handled bool           // its failure is expected, or set -e would not act on it
}

// Ignores returns the command that runs with these arguments, if the script drops its exit code. It returns nil if a
// handled command may have run with them too, and for a nil Script.
func (s *Script) Ignores(args []string) *ScriptCommand {
	line := strings.Join(args, " ")
	return s.ignored(func(c ScriptCommand) bool { return c.Args.MatchString(line) })
}

// IgnoresAny is Ignores for a program whose arguments are not known.
func (s *Script) IgnoresAny(program string) *ScriptCommand {
	return s.ignored(func(c ScriptCommand) bool { return c.Program == program })
}

func (s *Script) ignored(matches func(ScriptCommand) bool) (first *ScriptCommand) {
	if s == nil {
		return nil
	}
	for i, c := range s.Commands {
		switch {
		case !matches(c):
		case c.Handled:
			return nil
		case first == nil:
			first = &s.Commands[i]
		}
	}
	return first
}
