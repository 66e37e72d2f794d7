package lines_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

// readAll returns what a text on standard error declares.
func readAll(text string) (requests []record.Request, failures []history.ProcessFailure, declared outcome.RoleDeclared) {
	r := lines.NewReader(nil, false)
	for _, l := range strings.Split(text, "\n") {
		line := r.Read(l, true)
		if requests = append(requests, line.Requests...); line.Failure != nil {
			failures = append(failures, *line.Failure)
		}
	}
	return requests, failures, r.Declared("a")[0]
}

func TestADeclarationInALog(t *testing.T) {
	for _, format := range []string{
		"INFO:root:@",
		"INFO:zoobreak:@",
		"2026-01-01 00:00:00,500 - app.member - INFO - @",
		"2026-01-01 00:00:00,500 INFO member @",
		"[2026-01-01 00:00:00,500: INFO/ForkPoolWorker-1] @",
		"2026-01-01 00:00:00.500 | INFO     | __main__:<module>:7 - @",
		"2026-01-01 00:00:00,500 [INFO] @ (member.py:12)",
		"00:00:00.500 [main-EventThread] INFO  c.e.Member -- @",
		"2026-01-01T00:00:00.500Z  INFO 1001 --- [           main] com.example.Member    : @",
		"[main] INFO Member - @",
		"INFO: @",
		"INFO @",
		"2026/01/01 00:00:00 @",
		"2026/01/01 00:00:00 INFO @ try=2 note=\"a b\"",
		`time=2026-01-01T00:00:00Z level=INFO msg="@" try=2`,
		`msg="@" level=info`,
		`I0101 00:00:00.500000    1001 main.go:12] "@" try=2`,
		"2026-01-01T00:00:00.500Z\tINFO\tapp/main.go:12\t@\t{\"try\": 2}",
		"INFO[0000] @                     try=2",
		"\x1b[2K\x1b[32mINFO\x1b[0m @\x1b[0m",
		"I, [2026-01-01T00:00:00.500000 #1001]  INFO -- : @",
		"info: Member[0]\n      @",
		"..@",
		`{"level":30,"time":1767225600500,"pid":1001,"msg":"@"}`,
		`{"level": "info", "fields": {"message": "@\n"}}`,
		`00:00:00 INFO {"event": "@"}`,
		"@\nINFO:root:@",
	} {
		requests, failures, declared := readAll(strings.ReplaceAll(format, "@", "zoobreak: registered /a"))
		assert.Equal(t, []record.Request{record.Registered{Path: "/a"}}, requests, format)
		assert.Empty(t, failures, format)
		assert.Equal(t, outcome.RoleDeclared{Role: "a", Kinds: map[string]int{"registered": 1}}, declared, format)
	}
}

func TestWhatOnlyLooksLikeADeclaration(t *testing.T) {
	for text, reason := range map[string]outcome.IgnoreReason{
		"+ echo zoobreak: fail x":                                        "",
		"++ log 'zoobreak: fail x'":                                      "",
		"run.sh:3: echo zoobreak: fail x":                                "",
		`console.log("zoobreak: fail x")`:                                "",
		`>       print(f"zoobreak: fail {x}")`:                           "",
		"  File \"a.py\", line 1, in f\n    x = 1\n    zoobreak: fail x": "",
		"------ Captured log call ------\nINFO  a.py:1 zoobreak: fail x": "",
		"sh: /usr/bin/zoobreak: not found":                               "",
		"INFO it will print zoobreak: fail x":                            outcome.NotAMessage,
		"usage zoobreak: fail x":                                         outcome.NotAMessage,
		"ERROR Command '['echo', 'zoobreak: fail x']' failed":            outcome.NotAMessage,
		`msg="zoobreak: fail x"`:                                         outcome.NotAMessage,
		`{"msg":"crashed","stack":"at f: zoobreak: fail x"}`:             outcome.NotAMessage,
		"INFO:root:zoobreak: aquired":                                    outcome.Unreadable,
		`{"msg":"zoobreak: registered"}`:                                 outcome.Unreadable,
	} {
		requests, failures, declared := readAll(text)
		assert.Empty(t, requests, text)
		assert.Empty(t, failures, text)
		if reason == "" {
			assert.Empty(t, declared.Ignored, text)
		} else if assert.Len(t, declared.Ignored, 1, text) {
			assert.Equal(t, reason, declared.Ignored[0].Reason, text)
		}
	}
}

func TestDataIsNotMistakenForFields(t *testing.T) {
	for text, want := range map[string]record.Request{
		"view /a two words":            record.View{Path: "/a", Data: "two words"},
		"view /a mode=fast":            record.View{Path: "/a", Data: "mode=fast"},
		`view /a {"a": [1]}`:           record.View{Path: "/a", Data: `{"a": [1]}`},
		"view /a v1\t{\"try\": 2}":     record.View{Path: "/a", Data: "v1"},
		"view /a v1 try=2":             record.Retract{Path: "/a"},
		"children /a try=2":            record.Retract{Path: "/a"},
		"children /a ['x', 'y'] try=2": record.ViewChildren{Path: "/a", Children: []string{"x", "y"}},
	} {
		requests, _, _ := readAll("INFO zoobreak: " + text)
		assert.Equal(t, []record.Request{want}, requests, text)
	}
	requests, _, _ := readAll("INFO zoobreak: call t put k v try=2\nINFO zoobreak: return t ok try=2\nINFO zoobreak: call t get k try=2\n" +
		"INFO zoobreak: return t done\nINFO zoobreak: return t ok try=2")
	require.Len(t, requests, 4)
	assert.Equal(t, "v", requests[0].(*record.Call).Op.Text)
	assert.Equal(t, history.OK, requests[1].(record.Return).Status)
	assert.Equal(t, history.Unknown, requests[3].(record.Return).Status)
}
