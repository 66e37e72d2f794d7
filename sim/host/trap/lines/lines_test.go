package lines_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

func TestDeclarations(t *testing.T) {
	task := func(s record.Step) record.Request { return &record.Task{Step: s} }
	for text, want := range map[string]record.Request{
		"acquiring":                   task(record.Acquiring{}),
		"acquired 0000000019":         task(record.Acquired{Token: 19}),
		"acquired /lock 7 0x1f":       task(record.Acquired{Lock: "/lock", Token: 7, Session: 31}),
		"acquired-shared r 7":         task(record.Acquired{Lock: "r", Token: 7, Shared: true}),
		"releasing r":                 task(record.Releasing{Lock: "r", IfKnown: true}),
		"released ":                   task(record.Released{IfKnown: true}),
		"acquire-failed no  luck":     task(record.AcquireFailed{Reason: "no  luck"}),
		"leading /election":           record.Leading{Path: "/election"},
		"view /a  two blanks ":        record.View{Path: "/a", Data: " two blanks "},
		"view /a":                     record.View{Path: "/a"},
		"children /a":                 record.ViewChildren{Path: "/a"},
		"children /a x y,z":           record.ViewChildren{Path: "/a", Children: []string{"x", "y", "z"}},
		"children /a ['x', 'y']":      record.ViewChildren{Path: "/a", Children: []string{"x", "y"}},
		"lease 10s":                   &record.Lease{TTL: 10 * time.Second},
		"write db -3 9":               task(record.Access{Name: "db", Write: true, Value: -3, Fenced: true, Token: 9}),
		`call t write {"key": "a b"}`: &record.Call{Op: history.Op{Kind: history.Operation, Process: 1, Name: "write", Args: `{"key": "a b"}`}},
	} {
		assert.Equal(t, lines.Line{Requests: []record.Request{want}}, lines.NewReader(nil, false).Read(lines.Prefix+text, false), text)
	}
}

func TestAMistakeIsAnError(t *testing.T) {
	for text, want := range map[string]string{
		"zoobreak: aquired":          `"aquired" is no declaration; there are: acquire-failed, acquired`,
		"zoobreak:":                  `"" is no declaration`,
		"zoobreak: leading":          "a word is missing; write: leading PATH",
		"zoobreak: permits s 0":      "there must be at least 1 permit",
		"zoobreak: acquired a None":  `"None" is not a whole number`,
		"zoobreak: registered /a /b": "too many words",
		"zoobreak: leads 3":          "only a server",
		"zoobreak: lease-granted":    "no lease has been declared",
		"zoobreak: return 1 ok":      "that thread has no call",
		"zoobreak: call 1 add {":     "not JSON",
		"zoobreak: done 7":           "nothing checks done",
	} {
		r := lines.NewReader(nil, false)
		r.RefuseJobs()
		line := r.Next().Read(text, false)
		require.NotNil(t, line.Failure, text)
		assert.Equal(t, history.BadDeclaration, line.Failure.Kind)
		assert.Contains(t, line.Failure.Message, want)
		assert.Empty(t, line.Requests)
	}
}

func TestPatterns(t *testing.T) {
	p, err := lines.NewPattern(`became leader at term (\d+)`, "leads $1")
	require.NoError(t, err)
	r := lines.NewReader([]lines.Pattern{p}, true)
	assert.Equal(t, lines.Line{IsOutput: true, Requests: []record.Request{record.Leads{Term: 4}}}, r.Read("INFO 2 became leader at term 4", true))
	assert.Equal(t, lines.Line{IsOutput: true}, r.Read("INFO it may print zoobreak: leads", true))

	for _, bad := range [][3]string{{"(", "leads", "match: "}, {"x", "lead", "is no declaration"}, {"(x)", "fail $2", "no group $2"}, {"(x)", "fail $1st", "write ${1}"}} {
		_, err := lines.NewPattern(bad[0], bad[1])
		assert.ErrorContains(t, err, bad[2])
	}
}

func TestANativeStackDoesNotHideTheMessage(t *testing.T) {
	r := lines.NewReader(nil, false)
	r.Read("cannot read the part", true)
	r.Read("0. /lib/libc.so.6(__clone+0x40) [0x7ffff2325b50]", true)
	assert.Equal(t, "cannot read the part", r.Cause().Message)
}

func TestAnErrorInTheLogOfAServerIsTheCauseOfItsExit(t *testing.T) {
	r := lines.NewReader(nil, true)
	r.Read("expecting 3 servers", true)
	r.Read("[ERROR] the id is empty", false)
	r.Read("[INFO] exit code 1", false)
	assert.Equal(t, "[ERROR] the id is empty", r.Cause().Message)
}

func TestTheCauseOfACrash(t *testing.T) {
	for _, c := range []struct{ stderr, exception, place string }{
		{"Traceback (most recent call last):\n  File \"/a/w.py\", line 3, in <module>\n    f()\n  File \"/k/client.py\", line 9, in get\n    raise x\nk.ConnectionLoss", "k.ConnectionLoss", "client.py:get"},
		{"Exception in thread \"main\" java.lang.IllegalStateException: no\n\tat java.base/a.B.c(B.java:3)\n\tat W.main(W.java:1)", "java.lang.IllegalStateException", "a.B.c"},
		{"/w.js:1\nthrow e\n^\n\nTypeError: x is undefined\n    at Socket.onData (/w.js:1:7)\n\nNode.js v20", "TypeError", "Socket.onData"},
		{"panic: oh\n\ngoroutine 1 [running]:\nexample.com/a/b.(*T).Run(0x1)\n\t/a.go:3\nmain.main()", "panic", "b.(*T).Run"},
		{"starting\ncannot read the file", "", ""},
	} {
		r := lines.NewReader(nil, false)
		for line := range strings.SplitSeq(c.stderr, "\n") {
			r.Read(line, true)
		}
		assert.Equal(t, [2]string{c.exception, c.place}, [2]string{r.Cause().Exception, r.Cause().Place})
		assert.NotEmpty(t, r.Cause().Message)
	}
}

func TestAServerDeclaresItsStateAtAnIndex(t *testing.T) {
	p, err := lines.NewPattern(`entry (\d+) gives (\w+)`, "applied $1 $2")
	require.NoError(t, err)
	r := lines.NewReader([]lines.Pattern{p}, true)
	for _, text := range []string{"zoobreak: applied 7 c0ffee", "INFO entry 7 gives c0ffee"} {
		assert.Equal(t, []record.Request{record.Applied{Index: 7, Hash: "c0ffee"}}, r.Read(text, false).Requests)
	}
	for text, want := range map[string]string{"applied 7": "the hash is missing", "applied -1 x": "negative", "applied x 7": "not a whole number"} {
		assert.Contains(t, r.Read(lines.Prefix+text, false).Failure.Message, want)
	}
}
