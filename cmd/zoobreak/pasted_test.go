package main_test

import (
	"encoding/xml"
	"html"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// paste runs a printed command in a shell.
func paste(t *testing.T, dir, command string, env ...string) result {
	t.Helper()
	c := exec.Command("bash", "-c", command)
	c.Dir = dir
	c.Env = append(c.Environ(), env...)
	return run(t, c)
}

// printed returns what the group of a pattern matches first.
func printed(t *testing.T, pattern, text string) string {
	t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(text)
	require.NotNil(t, m, "no %s in:\n%s", pattern, text)
	return m[1]
}

const toReproduce = `To reproduce:  (.*)`

// requireReproduces pastes a command, which must fail with this text.
func requireReproduces(t *testing.T, dir, command, failure string, env ...string) result {
	t.Helper()
	r := paste(t, dir, command, env...)
	require.Equal(t, 1, r.code, "%s\n%s%s", command, r.out, r.err)
	require.Contains(t, r.out, failure, command)
	return r
}

func TestTheCommandOfEveryReportReproduces(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	dir, out := t.TempDir(), "-My  Reports (it's $1)"
	write(t, filepath.Join(dir, "my file.json"), `{"scenario":1,"name":"mine","like":"naive-b08"}`)
	r := zoobreakIn(t, dir, "hunt", "my file.json", "--seeds", "1..1", "--out="+out, "--junit", "j.xml", "--result", "r.json")
	require.Equal(t, 1, r.code, r.err)
	name := filepath.Base(matches(t, filepath.Join(dir, out), "mine-counter-*")[0])
	var junit struct {
		Failures []string `xml:"testsuite>testcase>failure"`
	}
	require.NoError(t, xml.Unmarshal([]byte(contents(t, dir, "j.xml")), &junit))
	command := printed(t, toReproduce, r.out)
	require.Equal(t, command, printed(t, toReproduce, strings.Join(junit.Failures, "")))
	require.Equal(t, command, printed(t, toReproduce, contents(t, dir, out, name, "report.txt")))
	require.Equal(t, command, printed(t, "```sh\n(.*)", contents(t, dir, out, name, "report.md")))
	require.Equal(t, command, html.UnescapeString(printed(t, `<code id="command">(.*?)</code>`, withoutSpans(contents(t, dir, out, name, "report.html")))))
	again := requireReproduces(t, dir, command, "reproduced:\nWrong counter value, rule COUNTER")
	require.Equal(t, command, printed(t, toReproduce, again.out))
	require.Equal(t, "ui\n./"+out+"\n", paste(t, dir, `zoobreak() { printf '%s\n' "$@"; }; `+printed(t, `(?m)^in a browser:   (.*)`, r.out)).out)

	require.Equal(t, 1, zoobreakIn(t, dir, "merge", "r.json", "--out", "merged").code)
	require.NoError(t, os.RemoveAll(filepath.Join(dir, out)))
	requireReproduces(t, dir, printed(t, toReproduce, contents(t, dir, "merged", name, "report.txt")), "reproduced:\nWrong counter value, rule COUNTER")
}

func TestTheCommandOfARunReproduces(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write(t, filepath.Join(dir, "my file.json"), `{"scenario":1,"name":"mine","like":"naive-b08"}`)
	r := zoobreakIn(t, dir, "run", "my file.json", "--out", "a\x1bb")
	require.Equal(t, "zoobreak run 'my file.json' --seed 1", printed(t, toReproduce, r.out))
	requireReproduces(t, dir, printed(t, toReproduce, r.out), "COUNTER")
	r = zoobreakIn(t, dir, "run", "my file.json", "--plan", "a\x1bb/mine-seed-1/plan.json")
	requireReproduces(t, dir, printed(t, toReproduce, r.out), "COUNTER")

	require.Zero(t, zoobreakIn(t, dir, "run", "lock-calm", "--tier", "A", "--seed", "1", "--out", "out").code)
	plan := filepath.Join(dir, "out", "lock-calm-seed-1", "plan.json")
	edit(t, plan, func(o object) { o["bugs"] = []string{"ack-before-sync"} })
	r = zoobreakIn(t, dir, "run", "lock-calm", "--tier", "A", "--plan", plan)
	require.Contains(t, requireReproduces(t, dir, printed(t, toReproduce, r.out), "durability", "ZOOBREAK_TIER=").out, "stock Go runtime")
}

func TestAProgramOffThePathIsNamedByItsPath(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "my tools"), 0o777))
	require.NoError(t, os.Symlink(binary, filepath.Join(dir, "my tools", "zb")))
	r := paste(t, dir, "'my tools/zb' run naive-b08 --seed 1")
	requireReproduces(t, dir, printed(t, toReproduce, r.out), "COUNTER")
	r = paste(t, dir, "'my tools/zb' hunt servers --bug typo")
	require.Contains(t, paste(t, dir, printed(t, `see: (.*)`, r.err)).out, "ack-before-sync")
	require.Contains(t, paste(t, dir, "'my tools/zb' explain B08").out, "'my tools/zb' hunt naive-b08")
}

func TestUsersTextStaysOnItsLine(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	const hostile = `x\u001b[2J\n::error::forged`
	dir := t.TempDir()
	write(t, filepath.Join(dir, "s.json"), `{"scenario":1,"name":"mine","like":"naive-b08","summary":"`+hostile+`"}`)
	write(t, filepath.Join(dir, "testdata/zoobreak/accepted.json"), `[{"rule":"`+hostile+`","reason":"`+hostile+`"}]`)
	for _, args := range [][]string{
		{"hunt", "s.json", "--seeds", "1..1"},
		{"hunt", "s.json", "--seeds", "1..1", "-v"},
		{"replay", "x\x1b[2J\n::error::forged"},
	} {
		r := zoobreakIn(t, dir, args...)
		require.Contains(t, r.out+r.err, "::error::forged")
		require.NotRegexp(t, `\x1b|(?m)^\s*::error`, r.out+r.err)
	}
}

// taggedTest needs a build tag and a flag of its own, and has a counter with a hostile name.
const taggedTest = `//go:build integration

package sub

import (
	"flag"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/zootest"
)

var careful = flag.Bool("careful", false, "let only one client write")

func TestTagged(t *testing.T) {
	t.Run("it's (odd)", func(t *testing.T) {
		zootest.Hunt(t, zootest.World{Servers: 1, Clients: 2, Duration: 2 * time.Second}, func(p *zootest.Process) {
			db := p.Counter("x\x1b[2J\n::error::forged")
			for p.Running() && (!*careful || p.Name() == "client A") {
				p.Acquired(0)
				n := db.Read()
				time.Sleep(500 * time.Millisecond)
				db.Write(n + 1)
				p.Released()
			}
		})
	})
}
`

// usersModule writes a module that has zoobreak as a tool, and taggedTest in a subpackage.
func usersModule(t *testing.T) (dir string) {
	t.Helper()
	here, err := filepath.Abs("../..")
	require.NoError(t, err)
	dir = filepath.Join(t.TempDir(), "my module")
	requirements := strings.Replace(contents(t, here, "go.mod"), "module github.com/zoobreak/zoobreak", "module example.org/mine", 1)
	requirements = regexp.MustCompile(`(?ms)^tool (\(.*?\)|\S+)$`).ReplaceAllString(requirements, "")
	write(t, filepath.Join(dir, "go.mod"), requirements+"\nrequire github.com/zoobreak/zoobreak v0.0.0\n"+
		"replace github.com/zoobreak/zoobreak => "+here+"\ntool github.com/zoobreak/zoobreak/cmd/zoobreak\n")
	write(t, filepath.Join(dir, "go.sum"), contents(t, here, "go.sum"))
	write(t, filepath.Join(dir, "root_test.go"), "package mine\n")
	write(t, filepath.Join(dir, "sub", "doc.go"), "package sub\n")
	write(t, filepath.Join(dir, "sub", "sub_test.go"), taggedTest)
	return dir
}

func TestCommandsInAUsersModule(t *testing.T) {
	long(t)
	t.Parallel()
	dir := usersModule(t)
	r := requireReproduces(t, dir, "go test -tags integration ./sub -zoobreak.seeds=1..1 -careful=false", "ME-effect", "CI=true")
	require.NotRegexp(t, `\x1b|(?m)^\s*::error`, r.out)
	require.FileExists(t, printed(t, `Report: +(.*)`, r.out))
	command := printed(t, toReproduce, r.out)
	require.Contains(t, command, "-args -careful=false")
	requireReproduces(t, dir, command, "ME-effect")

	plan := matches(t, filepath.Join(dir, "sub/testdata/zoobreak"), "*.json")[0]
	for _, saved := range []string{plan, printed(t, `(zb1:\S+)`, r.out), filepath.Dir(printed(t, `Report: +(.*)`, r.out))} {
		require.Contains(t, zoobreakIn(t, dir, "replay", saved).out, "reproduced:\nLost update under a lock, rule ME-effect", "it knows its tags")
	}
	require.Regexp(t, `^fails +example.org/mine/sub`, zoobreakIn(t, dir, "plans", "./...").out)
	exported := zoobreakIn(t, dir, "export", plan, "../handed on")
	command = printed(t, `to see it fail: (.*)`, exported.out+exported.err)
	requireImportsResolve(t, filepath.Join(dir, "../handed on"))
	t.Run("exported", func(t *testing.T) {
		slowtest.LongOnly(t, "the exported module compiles its own copy of zoobreak")
		requireReproduces(t, dir, command, "-exported.json")
	})

	withoutGo := "PATH=" + filepath.Dir(binary)
	r = paste(t, dir, "zoobreak replay sub/testdata/zoobreak/"+filepath.Base(plan), withoutGo)
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, "which must be built: the go command is not on PATH")

	edit(t, plan, func(o object) { delete(o, "tags") })
	r = zoobreakIn(t, dir, "replay", plan)
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, "has no test TestTagged; if the test needs build tags, set GOFLAGS=-tags=")
}

func TestTheProgramIsNamedAsTheGoCommandStartedIt(t *testing.T) {
	long(t)
	t.Parallel()
	for program, dir := range map[string]string{"go tool zoobreak": usersModule(t), "go run ../cmd/zoobreak": "../../docs"} {
		t.Run(program, func(t *testing.T) {
			if strings.HasPrefix(program, "go tool") {
				slowtest.LongOnly(t, "go tool ignores the compiler flags in GOFLAGS, so it would compile everything again")
			}
			r := requireReproduces(t, dir, program+" run naive-b08 --seed 1", "COUNTER")
			require.Equal(t, program+" run naive-b08 --seed 1", printed(t, toReproduce, r.out))
		})
	}
}

func TestTagsAreKeptInTierB(t *testing.T) {
	slowtest.Rebuilds(t)
	t.Parallel()
	dir := usersModule(t)
	r := requireReproduces(t, dir, "zoobreak test --tier B --seeds 1..1 -tags integration ./sub", "ME-effect")
	require.NotContains(t, r.out, "stock Go runtime")
	again := requireReproduces(t, dir, printed(t, toReproduce, r.out), "ME-effect")
	require.NotContains(t, again.out, "stock Go runtime")
}
