package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// addSource copies a program into the test's project, and compiles it if it is Java.
func (l *libraryTest) addSource(name string, javacOptions ...string) {
	text, err := os.ReadFile(filepath.Join("testdata/callsites", name))
	require.NoError(l, err)
	require.NoError(l, os.WriteFile(filepath.Join(l.dir, name), text, 0o666))
	if strings.HasSuffix(name, ".java") {
		r := run(l.T, exec.Command("/usr/bin/javac", append(javacOptions, "-d", filepath.Join(l.dir, "classes"), filepath.Join(l.dir, name))...))
		require.Zero(l, r.code, r.out+r.err)
	}
}

// huntOnce returns the output and the history of a hunt that must fail with its only seed.
func (l *libraryTest) huntOnce(flags ...string) (string, *history.Log) {
	r := l.zoobreak(append([]string{"hunt", "--seeds", "1..1", "--clients", "1", "--workers", "1", "--shrink", "0", "--plans", "plans", "--no-faults"}, flags...)...)
	require.Equal(l, 1, r.code, r.out+r.err)
	return r.out, l.firstHistory(r.out)
}

// firstHistory returns that of a finding of the hunt that has printed out.
func (l *libraryTest) firstHistory(out string) *history.Log {
	files, _ := filepath.Glob(filepath.Join(l.dir, "zoobreak-out/*/history.jsonl"))
	require.NotEmpty(l, files, out)
	file, err := os.Open(files[0])
	require.NoError(l, err)
	defer file.Close()
	log, err := history.ReadLines(file)
	require.NoError(l, err)
	return log
}

var namedLine = regexp.MustCompile(`/line-(\d+)`)

// assertNamedLines checks each request and line of output that names the line which makes it.
func assertNamedLines(t *testing.T, log *history.Log) {
	a, checked, inherited := log.Annotations, 0, 0
	for _, op := range log.Ops {
		m := namedLine.FindStringSubmatch(string(op.Path) + op.Name)
		if m == nil || op.Client != 1 {
			continue
		}
		stack := a.Stack(a.SiteOf(op.Call))
		require.NotEmpty(t, stack, "%s %s", op.Name, op.Path)
		assert.Equal(t, m[1], strconv.Itoa(stack[0].Number), "%s %s", op.Name, op.Path)
		checked++
	}
	for _, s := range a.Sites {
		if s.Inherited {
			inherited++
		}
	}
	assert.Greater(t, checked, 30)
	assert.Greater(t, inherited, 6)
	assert.NotEmpty(t, a.Sources[0].Text)
}

func TestCallSitesOfPython(t *testing.T) {
	l := enterLibrary(t, []string{"/usr/bin/python3", "/usr/lib/python3/dist-packages/kazoo"}, "python3", "sites.py")
	if l == nil {
		return
	}
	l.addSource("sites.py")
	out, log := l.huntOnce()
	assertNamedLines(t, log)
	assert.Regexp(t, `declared in /line-27 +sites.py:27 <module>`, out)
	assert.Equal(t, "time.sleep", log.Annotations.Sleeps[len(log.Annotations.Sleeps)-1].In)
}

func TestCallSitesOfJava(t *testing.T) {
	classPath := "classes"
	for _, jar := range strings.Fields("curator-framework curator-client curator-recipes zookeeper zookeeper-jute guava slf4j-api slf4j-nop") {
		classPath = "/usr/share/java/" + jar + ".jar:" + classPath
	}
	l := enterLibrary(t, []string{"/usr/bin/javac", "/usr/share/java/curator-recipes.jar"}, "java", "-cp", classPath, "Sites")
	if l == nil {
		return
	}
	l.addSource("Sites.java", "-cp", classPath)
	out, log := l.huntOnce("--accept", "unhandled-exception")
	assertNamedLines(t, log)
	assert.Regexp(t, `declared in /line-47 +Sites.java:47 Sites.main`, out)
	assert.Contains(t, out, `nobody read it: java.lang.NumberFormatException: For input string: "unread in /line-28", at Sites.java:28`)
	assert.Len(t, log.Annotations.TaskErrors, 1, "the other was read")
}

func TestAHangNamesItsDeadlock(t *testing.T) {
	const debugger = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n"
	l := enterLibrary(t, []string{"/usr/bin/javac"}, "java", debugger, "-cp", "classes", "Stuck")
	if l == nil {
		return
	}
	l.addSource("Stuck.java", "-g:source")
	out, _ := l.huntOnce("--finish")
	assert.Contains(t, out, "Deadlock in Stuck.both")
	assert.Contains(t, out, `a deadlock of the threads "left", "right"`)
	assert.Contains(t, out, "name no lines, because its classes were compiled without line numbers")
	assert.Contains(t, out, "no debugger can attach")
}

func TestCallSitesOfAGoProgram(t *testing.T) {
	l := enterLibrary(t, nil, "./sites")
	if l == nil {
		return
	}
	l.addSource("sites.go")
	r := run(t, exec.Command("go", "build", "-ldflags=-s -w", "-o", filepath.Join(l.dir, "sites"), filepath.Join(l.dir, "sites.go")))
	require.Zero(t, r.code, r.out+r.err)
	out, log := l.huntOnce()
	assert.Regexp(t, `declared in /line-22 +sites.go:22 main`, out)
	a, lines := log.Annotations, map[string]int{}
	for _, op := range log.Ops {
		if stack := a.Stack(a.SiteOf(op.Call)); op.Path != "" && len(stack) > 0 {
			lines[string(op.Path)] = stack[0].Number
		}
	}
	assert.Equal(t, map[string]int{"/line-16": 16, "/line-19": 19, "/line-20": 20}, lines)
	assert.True(t, slices.ContainsFunc(a.Sleeps, func(s recorded.Sleep) bool { return s.In == "time.Sleep" && a.Stack(s.Stack)[0].Number == 17 }), a.Sleeps)
}
