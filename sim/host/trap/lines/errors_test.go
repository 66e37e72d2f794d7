package lines_test

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

func errorOf(stderr string, bySignal bool, after time.Duration) string {
	r, e := lines.NewReader(nil, true), new(lines.Errors)
	for line := range strings.SplitSeq(stderr, "\n") {
		r.Read(line, true)
		e.Read(line, true, 1, 0)
	}
	return e.OfCrash(r.Cause(), bySignal, 1, clock.Instant(after))
}

func TestTheErrorOfACrash(t *testing.T) {
	for stderr, want := range map[string]string{
		"/a.js:4\n  throw e\n  ^\n\nerror: no database\n    at f (/a.js:4:1) {\n  severity: 'FATAL'\n}\n\nNode.js v20.1.0": "no database",

		"00:00:07.622 UTC [42] FATAL:  no lock\n00:00:07.622 UTC [42] HINT:  it failed": "no lock",
		"Traceback (most recent call last):\n  File \"w.py\", line 3, in f\nk.Loss":     "k.Loss",
		"ValueError: handled\nFATAL out of ids":                                         "out of ids",
		"Exception in thread \"main\" a.Bad: no\n\tat W.main(W.java:1)":                 "a.Bad: no",
		"panic: oh\n\ngoroutine 1 [running]:\nmain.fail()\nexit status 2":               "panic: oh",
		"thread 'main' panicked at a.rs:1:2:\nno quorum\nnote: run with it":             "thread 'main' panicked at a.rs:1:2: no quorum",
		"0 [ERROR] bad page\n0 [ERROR] Aborting":                                        "bad page",
		`{"level":"fatal","ts":1,"msg":"open","error":"short read"}`:                    "open: short read",
		"2026/01/01 00:00:01 cannot bind\nbye":                                          "cannot bind",
		"keys expired: 0\nBad file format":                                              "Bad file format",
		"*** FATAL CONFIG ERROR ***\nat line 8\nDuplicate port":                         "CONFIG ERROR: Duplicate port",
		"starting\nno config": "no config",
		"INFO serving":        "",
	} {
		assert.Equal(t, want, errorOf(stderr, false, 0), stderr)
	}
}

func TestAPanicThatIsPassedOnKeepsItsMessageAndItsPlace(t *testing.T) {
	const stderr = "panic: no job [recovered, repanicked]\n\ngoroutine 8 [running]:\napp.spawn.func1()\n\t/a.go:9 +0x1\n" +
		"panic({0x1, 0x2})\n\t/panic.go:8 +0x1\napp.pick(...)\n\t/a.go:3\ncreated by app.panicked in goroutine 7\n\t/a.go:7 +0x1"
	assert.Equal(t, "panic: no job [recovered, repanicked]", errorOf(stderr, false, 0))
	r := lines.NewReader(nil, true)
	for line := range strings.SplitSeq(stderr, "\n") {
		r.Read(line, true)
	}
	assert.Equal(t, "app.pick", r.Cause().Place)
}

func TestAnUnrelatedLineIsNotTheErrorOfACrash(t *testing.T) {
	assert.Equal(t, "bad page", errorOf("ERROR bad page", false, time.Second))
	assert.Empty(t, errorOf("ERROR bad page", false, time.Minute))
	assert.Empty(t, errorOf("ERROR bad page", true, time.Second))
	assert.Empty(t, errorOf("serving", true, 0))
}

func TestErrorsOfStorageCountAfterARestart(t *testing.T) {
	var e lines.Errors
	for _, step := range []struct {
		incarnation int
		line, want  string
	}{
		{1, "cannot open file a1", ""},
		{2, "cannot open file a2", ""},
		{2, "ERROR cannot send snapshot", ""},
		{2, "INFO looking for corrupt files", ""},
		{2, "WARN torn record", "torn record"},
		{2, "ERROR short file", "torn record"},
		{3, "fatal problem in the journal", "fatal problem in the journal"},
	} {
		e.Read(step.line, true, step.incarnation, 0)
		got, _ := e.OfStorage()
		assert.Equal(t, step.want, got.Message, step.line)
	}
}

func TestACodeBelongsToTheErrorAboveIt(t *testing.T) {
	var e lines.Errors
	for _, line := range []string{"  code: 'A'", "error: starting up", "  code: '57P03',", "}", "Error: 1 == 2", "  code: 'ERR_ASSERTION'", "}"} {
		e.Read(line, true, 1, 0)
	}
	assert.Equal(t, "57P03", e.CodeOf("starting up"))
	assert.Empty(t, e.CodeOf("Error: 1 == 2"))
}

func TestACrashIsNotExplainedByAWarningBeforeIt(t *testing.T) {
	for stderr, want := range map[string]string{
		"WARN failed to read the cache\nno such table: jobs":            "no such table: jobs",
		"a.py:3: UserWarning: cannot find the locale\nport 80 is taken": "port 80 is taken",
		"ERROR metrics are off\ncannot open the log":                    "cannot open the log",
		"FATAL bad page\nfailed to start":                               "bad page",
		"WARN cannot renew the lease\nINFO closing the pool":            "cannot renew the lease",
	} {
		var e lines.Errors
		for i, line := range strings.Split(stderr, "\n") {
			e.Read(line, true, 1, clock.Instant(i))
		}
		first := e.OfCrash(history.ProcessFailure{}, false, 1, 2)
		assert.Equal(t, want, cmp.Or(e.After(first), first), stderr)
	}
}
