package cmdline

import (
	"os/exec"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"
)

func TestAShellReadsBackEveryArgument(t *testing.T) {
	t.Parallel()
	args := []string{"plain", "", "My Reports (1)", "it's", `a"b\c`, "$HOME", "`id`", "*", "~", "#x", "a;b", "=ls", "{a,b}", "x!y", "é", "a\nb", "\x1b[2J1", "\xff'\\!", "\u00a0"}
	line := Program(`printf '%s\0'`).With(args...).String()
	require.False(t, strings.ContainsFunc(line, func(r rune) bool { return !unicode.IsPrint(r) }), line)
	out, err := exec.Command("bash", "-c", line).Output()
	require.NoError(t, err)
	require.Equal(t, strings.Join(args, "\x00")+"\x00", string(out))
	require.Equal(t, "./-out", Path("-out"))
}

func TestGoTest(t *testing.T) {
	t.Parallel()
	g := GoTest{Test: "TestA/b+c", Package: "example.org/m/sub", Flags: []string{"-zoobreak.plan=p.json"}}
	require.Equal(t, `go test -run '^TestA$/^b\+c$' example.org/m/sub -zoobreak.plan=p.json`, g.Command().String())
	g = GoTest{Zoobreak: "go tool zoobreak", Build: Build{Dir: "a b", Tags: []string{"x", "y"}, Flags: []string{"-race"}}, Package: ".", Args: []string{"-v=2"}}
	require.Equal(t, `go tool zoobreak test --tier B -C 'a b' -tags x,y -race . -args -v=2`, g.Command().String())
}

func TestTagsAreMerged(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ given, want string }{
		{"./...", "./..."},
		{"-tags|a,b|./...", "-tags|a,b,exact|./..."},
		{"./...|--tags=a b", "-tags|a,b,exact|./..."},
		{"-tags=a|-v|-tags|b", "-tags|b,exact|-v"},
		{"-tags=", "-tags|exact"},
		{"-tags=exact", "-tags|exact"},
		{"-v|-C|dir|-modfile|f.mod|-race", "-C|dir|-modfile=f.mod|-race|-v"},
		{"-run|-tags|.", "-run|-tags|."},
		{".|-args|-tags=a", ".|-args|-tags=a"},
		{".|-tags", ".|-tags"},
	} {
		b, rest := ParseBuild(strings.Split(c.given, "|"))
		require.Equal(t, c.want, strings.Join(append(b.KeepingTag("exact").Args(), rest...), "|"), c.given)
	}
}
