//go:build linux

package external

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// writes returns a history in which client A sets one node in each transaction.
func writes(pathsAndData ...string) *history.Log {
	log, zxid := &history.Log{}, wire.MakeZxid(1, 0)
	log.Return(log.Call(0, history.Op{Client: 1, Kind: history.Wire, Name: history.Handshake, Session: 7}), 1, history.OK, nil)
	for i := 0; i < len(pathsAndData); i += 2 {
		zxid++
		at := clock.Instant(i + 2)
		log.Fact(history.Fact{Kind: history.Applied, At: at, Server: 1, Zxid: zxid, Session: 7, Xid: 1, Op: wire.OpSetData})
		log.Fact(history.Fact{Kind: history.NodeChanged, At: at, Server: 1, Zxid: zxid, Path: wire.Path(pathsAndData[i]), Guest: &history.Guest{Data: pathsAndData[i+1]}})
	}
	return log
}

// invariant returns a checker in the shell with one invariant. Ask sends a request, and appends its answer to the file answers.
func invariant(t *testing.T, body string) *Checker {
	script := `say() { echo "$*" >&4; }; ask() { say "$@"; read -r answer <&3; echo "$answer" >>answers; }
		say zoobreak-checker 1; say always a%20name; say ready
		while read -r call <&3; do ` + body + `; done`
	return New([]string{"sh", "-c", script}, t.TempDir())
}

func check(c *Checker, log *history.Log) outcome.Check {
	return properties.Set{OfTree: c.Properties()}.Checkers()[0].Check(log)
}

func answers(t *testing.T, c *Checker) string {
	text, err := os.ReadFile(filepath.Join(c.dir, "answers"))
	require.NoError(t, err)
	return string(text)
}

func TestACheckerRunsAgainOnlyWhenWhatItReadHasChanged(t *testing.T) {
	c := invariant(t, `echo noise; echo noise >&2; ask node now /a; say ok`)
	result := check(c, writes("/a", "x \xff", "/b", "1", "/b", "2", "/a", ""))
	require.Equal(t, outcome.Pass, result.Verdict)
	require.Equal(t, 4, result.Examined)
	require.Equal(t, "= true x%20%FF 0 % 0\n= true % 0 % 0\n", answers(t, c))
	require.Nil(t, c.Broken())
}

func TestACheckerReadsTheWholeTree(t *testing.T) {
	c := invariant(t, `: >answers; ask changes '/a/*'
		[ "$answer" = = ] || for request in 'node before /a/b' 'node now /a/b' 'children /a' 'glob /?/b' 'stat now /a/b' author 'children a'; do ask "$request"; done
		say ok`)
	require.Equal(t, outcome.Pass, check(c, writes("/a", "", "/a/b", "old", "/a/b", "new")).Verdict)
	require.Regexp(t, `^= /a/b
= true old 0 % 0
= true new 0 % 0
= /a/b
= /a/b
= 4294967298 4294967299 \d+ \d+ 1 0 0 0 3 0 4294967298
= 1 % 0
! the%20path%20"a"%20does%20not%20begin%20with%20/
$`, answers(t, c))
}

func TestOnlyThePeekedNodesThatWereReadCount(t *testing.T) {
	c := invariant(t, `say children /a; read -r list <&3; [ "$list" != '= /a/b /a/c' ] || { ask peek 0 2; ask read 1; }; say ok`)
	check(c, writes("/a", "", "/a/b", "1", "/a/c", "2", "/a/b", "3", "/a/c", strings.Repeat("x", maxPeeked)))
	require.Equal(t, "= true 1 0 % 0 true 2 0 % 0\n=\n= true 3 0 % 0\n=\n", answers(t, c))
}

func TestAnAnswerMayBeLargerThanThePipe(t *testing.T) {
	c, data := invariant(t, `ask node now /a; say ok`), strings.Repeat("0123456789", 20_000)
	require.Equal(t, outcome.Pass, check(c, writes("/a", data)).Verdict)
	require.Equal(t, "= true "+data+" 0 % 0\n", answers(t, c))
}

func TestAFailureAndAnExceptionKeepTheirFrames(t *testing.T) {
	for verb, signature := range map[string]string{"fail": "always: a name", "error": "property-panic: a name"} {
		result := check(invariant(t, `ask node now /a; say `+verb+` too%20many a.B.c B.java 7`), writes("/a", "1"))
		require.Len(t, result.Findings, 1)
		f := result.Findings[0]
		require.Equal(t, signature, f.Signature)
		require.Contains(t, f.Message, "too many (B.java:7)")
		require.Equal(t, []recorded.Line{{Function: "a.B.c", File: "B.java", Number: 7}}, f.Property.Stack)
		require.Equal(t, "/a", f.Property.Reads[0].Path)
	}
}

func TestABrokenCheckerIsAnErrorAndNoFinding(t *testing.T) {
	for body, want := range map[string]string{
		`echo out of memory >&2; exit 3`: "ends with exit status 3 while it checks \"a name\"\n  | out of memory",
		`read -r never <&3`:              "is busy for more than 1s while it checks",
		`say maybe`:                      `sends "maybe", which is no request`,
		`ask node before /a`:             "which is no request",
		`ask peek 0 1`:                   "which is no request",
		`ask read 0`:                     "which is no request",
		`say fail it does not hold`:      "sends a bad result",
		`say fail 100%`:                  "sends a bad line",
	} {
		c := invariant(t, body)
		if body == `read -r never <&3` {
			c.callLimit = time.Second
		}
		require.Empty(t, check(c, writes("/a", "1")).Findings, body)
		require.NotNil(t, c.Broken(), body)
		require.ErrorContains(t, c.Broken(), want)
	}
}

func TestACheckerThatCannotStart(t *testing.T) {
	for lines, want := range map[string]string{
		``:                                "ends with exit status 0 before it is ready",
		`hello\n`:                         `begins with "hello"`,
		`zoobreak-checker 1\nready\n`:     "has no property",
		`zoobreak-checker 1\nrefuse no\n`: "refuses to start: no",
		`zoobreak-checker 1\nalways a\neventually a\n`: `has two properties with the name "a"`,
		`zoobreak-checker 1\nsometimes a\n`:            `unknown kind "sometimes"`,
	} {
		c := New([]string{"sh", "-c", `printf "$0" >&4`, lines}, "")
		require.Empty(t, c.Properties())
		require.ErrorContains(t, c.Broken(), want)
	}
	c := New([]string{filepath.Join(t.TempDir(), "missing")}, "")
	require.Empty(t, c.Properties())
	require.ErrorContains(t, c.Broken(), "cannot start")
}
