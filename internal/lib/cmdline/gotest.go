package cmdline

import (
	"regexp"
	"slices"
	"strings"
)

// GoTest is a run of go test.
type GoTest struct {
	Zoobreak Program // if set, the test runs in tier B, through this program's test command
	Build    Build
	Test     string   // the one test or subtest to run; empty runs all
	Package  string   // an import path or a pattern
	Flags    []string // of zootest
	Args     []string // for the test binary alone
}

// Command returns the command. The package precedes zootest's flags, because go test reads no package after a flag that it
// does not know.
func (g GoTest) Command() Command {
	c := Go.With("test")
	if g.Zoobreak != "" {
		c = g.Zoobreak.With("test", "--tier", "B")
	}
	c = c.With(g.Build.Args()...)
	if g.Test != "" {
		c = c.With("-run", RunPattern(g.Test))
	}
	c = c.With(g.Package).With(g.Flags...)
	if len(g.Args) > 0 {
		c = c.With("-args").With(g.Args...)
	}
	return c
}

// RunPattern returns the value of -run that selects one test or subtest and no other.
func RunPattern(test string) string {
	parts := strings.Split(test, "/")
	for i, part := range parts {
		parts[i] = "^" + regexp.QuoteMeta(part) + "$"
	}
	return strings.Join(parts, "/")
}

// Build is the flags of the go command that decide which code a test is built from, and how.
type Build struct {
	Dir     string   // -C
	Tags    []string // nil leaves the tags to GOFLAGS; any other value replaces those
	Overlay string
	Flags   []string // the others, each in one word: -race, -modfile=fixed.mod
}

// Args returns the flags, with -C first as the go command requires.
func (b Build) Args() (args []string) {
	if b.Dir != "" {
		args = append(args, "-C", b.Dir)
	}
	if b.Tags != nil {
		args = append(args, "-tags", strings.Join(b.Tags, ","))
	}
	if b.Overlay != "" {
		args = append(args, "-overlay", b.Overlay)
	}
	return append(args, b.Flags...)
}

// Value returns that of the last flag with a name, such as "ldflags", or "".
func (b Build) Value(name string) (value string) {
	for _, flag := range b.Flags {
		if v, found := strings.CutPrefix(flag, "-"+name+"="); found {
			value = v
		}
	}
	return value
}

// KeepingTag returns b with a tag that GOFLAGS sets, and that a -tags flag would otherwise drop.
func (b Build) KeepingTag(tag string) Build {
	if b.Tags != nil && !slices.Contains(b.Tags, tag) {
		b.Tags = slices.Concat(b.Tags, []string{tag})
	}
	return b
}

// The flags of go test, as far as ParseBuild must know them.
var (
	buildSwitches = []string{"race", "msan", "asan", "trimpath"}
	buildValues   = []string{"C", "tags", "overlay", "mod", "modfile", "gcflags", "ldflags", "asmflags", "buildmode", "pgo"}
	otherValues   = []string{"run", "skip", "bench", "list", "fuzz", "exec", "toolexec", "o", "outputdir"} // their values may look like flags
)

// ParseBuild splits the arguments of go test into the build flags and the rest, in order. As for the go command, the last
// -tags counts.
func ParseBuild(args []string) (b Build, rest []string) {
	for i := 0; i < len(args); i++ {
		flag, isFlag := strings.CutPrefix(args[i], "-")
		name, value, joined := strings.Cut(strings.TrimPrefix(flag, "-"), "=")
		hasNext := !joined && i+1 < len(args)
		switch {
		case !isFlag:
			rest = append(rest, args[i])
		case name == "args" || args[i] == "--":
			return b, append(rest, args[i:]...)
		case slices.Contains(buildSwitches, name):
			b.Flags = append(b.Flags, args[i])
		case slices.Contains(buildValues, name) && joined:
			b.set(name, value)
		case slices.Contains(buildValues, name) && hasNext:
			i++
			b.set(name, args[i])
		case slices.Contains(otherValues, name) && hasNext:
			rest = append(rest, args[i], args[i+1])
			i++
		default:
			rest = append(rest, args[i])
		}
	}
	return b, rest
}

func (b *Build) set(name, value string) {
	switch name {
	case "C":
		b.Dir = value
	case "tags":
		b.Tags = SplitTags(value)
	case "overlay":
		b.Overlay = value
	default:
		b.Flags = append(b.Flags, "-"+name+"="+value)
	}
}

// SplitTags reads the value of -tags, which is separated by commas or, in the older form, by spaces. It never returns nil.
func SplitTags(value string) []string {
	return append([]string{}, strings.FieldsFunc(value, func(r rune) bool { return r == ',' || r == ' ' })...)
}
