package calls_test

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/workloads/calls"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

func status(code int, body string) string {
	return fmt.Sprintf("HTTP/1.1 %d X\r\nContent-Length: %d\r\n\r\n%s", code, len(body), body)
}

func ok(body string) string { return status(200, body) }

// httpWorld has one call, whose URL has the arguments that it needs.
func httpWorld(t *testing.T, call string, h calls.HTTP, script ...string) (w *world, name string) {
	kind, name := split(call)
	h.URL = "http://u:p@$HOST/items?" + map[string]string{
		"set add": "$VALUE", "log append": "$VALUE", "register read": "$KEY", "register cas": "$KEY,$OLD,$VALUE",
	}[call]
	set := calls.NewSet(kind, nil)
	_, err := set.AddHTTP(name, h)
	require.NoError(t, err)
	return newWorld(t, set, script...), name
}

func TestWhatAnHTTPReplyMeans(t *testing.T) {
	type file = calls.HTTP
	const unframed, chunked = "HTTP/1.0 200 OK\r\n\r\n", "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4\r\n1001\r\n"
	encoded := file{Result: ".kvs[0].value", Base64: true, AbsentIfMissing: true}
	for _, c := range []struct {
		call        string
		file        file
		reply, want string
	}{
		{"set add", file{}, status(201, "{whatever"), "ok -"},
		{"set add", file{}, status(503, "no\nleader"), "unknown: the reply is 503 no leader"},
		{"set add", file{}, status(202, ""), "unknown: the reply is 202"},
		{"set add", file{Success: []int{202}}, status(202, ""), "ok -"},
		{"set add", file{Success: []int{202}}, ok(""), "ok -"},
		{"set add", file{Success: []int{409}}, status(409, `{"error": "exists"}`), "ok -"},
		{"set add", file{Success: []int{302}}, "HTTP/1.1 302 X\r\nLocation: //db2/items\r\nContent-Length: 0\r\n\r\n", "ok -"},
		{"set add", file{Unknown: []int{200}}, ok(""), "unknown"},
		{"set read", file{Unknown: []int{404}}, status(404, ""), "unknown"},
		{"set add", file{}, status(409, ""), "unknown"},
		{"set add", file{Failed: []int{409}}, status(409, ""), "failed"},
		{"set add", file{}, "HTTP/1.1 100 Continue\r\n\r\n", "unknown: no answer"},
		{"set add", file{}, "\x15\x03\x03", "unknown: the reply is not HTTP/1"},
		{"set add", file{}, unframed + dies, "ok -"},
		{"set add", file{Error: "results[].error"}, ok(`{"results": [{}, {"error": "busy"}]}`), "unknown"},
		{"set add", file{Error: "results[].error"}, ok(`{"results": [{}]}`), "ok -"},
		{"set add", file{}, ok(`{"error": "busy"}`), "unknown"},
		{"set add", file{}, ok(`{"Success": false}`), "unknown"},
		{"set add", file{}, ok(`{"ok": 1, "error": null, "errors": [], "err": "OK", "cached": false}`), "ok -"},
		{"set add", file{Error: "failure"}, ok(`{"error": "E_FINE"}`), "ok -"},
		{"set read", file{}, ok("\ufeff1001\r\n\r\n1002, 1003\n"), "ok [1001 1002 1003]"},
		{"set read", file{}, ok(`[1001, "1002", [1003.0]]`), "ok [1001 1002 1003]"},
		{"set read", file{Result: `$."a.b"[*].v`}, ok(`{"a.b": [{"id": 1, "v": 1001}]}`), "ok [1001]"},
		{"set read", file{Result: "rows[].v"}, ok(`{"rows": null}`), "ok []"},
		{"set read", file{Result: "rows[].w"}, ok(`{"rows": [{"v": 1001}]}`), "unreadable: the body has no rows[].w"},
		{"set read", file{}, ok(`{"values": [1001]}`), "unreadable: a JSON object"},
		{"set read", file{}, ok(`[1001, 10`), "unreadable"},
		{"set read", file{}, ok("<p>1001</p>"), "unreadable"},
		{"set read", file{}, ok(`"starting"`), "unreadable"},
		{"set read", file{}, ok("1001\n10\x00\x00"), `corrupt [1001 10\x00\x00]`},
		{"set read", file{}, ok(`[1001, "junk\r\nx"]`), `corrupt [1001 junk\r\nx]`},
		{"log read", file{}, ok("4 1001\n4 1002"), "corrupt [1001 and 1002]"},
		{"log read", file{}, ok("? 1001"), "unreadable"},
		{"set read", file{}, chunked + "0\r\n\r\n", "ok [1001]"},
		{"set read", file{}, chunked + closes, "unknown: the reply of db1:80 is incomplete"},
		{"set read", file{}, unframed + "1001" + closes, "ok [1001]"},
		{"set read", file{}, unframed + "1001" + resets, "unknown"},
		{"set read", file{}, unframed + "1001" + dies, "unknown: the reply may be incomplete"},
		{"register read", file{}, status(404, ""), "unreadable: check the URL"},
		{"register read", file{Absent: []int{404}}, status(404, "no such key"), "ok -"},
		{"register read", file{}, ok(strings.Repeat(" ", 200_000) + "1001"), "ok 1001"},
		{"register read", file{Result: "$KEY"}, ok(`{"k2": 1002, "k1": 1001}`), "ok 1001"},
		{"register read", encoded, ok(`{"kvs": [{"value": "MTAwMQ=="}]}`), "ok 1001"},
		{"register read", encoded, ok(`{}`), "ok -"},
		{"register read", encoded, ok(`starting`), "unreadable"},
		{"register cas", file{Matched: "."}, ok("true\n"), "ok -"},
		{"register cas", file{Matched: "."}, ok("false"), "failed"},
		{"register cas", file{Failed: []int{412}}, ok("false"), "unreadable"},
		{"queue dequeue", file{Result: "job"}, status(204, ""), "ok -"},
		{"log append", file{Result: "id"}, ok(`{"id": 9007199254740993}`), "ok at 9007199254740993"},
		{"log append", file{}, ok("99999999999999999999"), "unreadable: the offset"},
		{"log append", file{}, ok(""), "unreadable"},
		{"log read", file{}, ok("4 1001\n5 1002"), "ok map[4:1001 5:1002]"},
		{"log read", file{}, ok(`{"4": 1001}`), "ok map[4:1001]"},
		{"log read", file{}, ok(`[1001, 1002]`), "unreadable: each entry"},
		{"log read", file{Offsets: "0"}, ok(`[1001, null, 1002]`), "ok map[0:1001 2:1002]"},
		{"log read", file{Result: "[].v", Offsets: "[].at"}, ok(`[{"v": 1001, "at": "7"}]`), "ok map[7:1001]"},
	} {
		w, name := httpWorld(t, c.call, c.file, c.reply)
		assert.Regexp(t, "^"+regexp.QuoteMeta(c.want), w.call(name), "%s: %.200q", c.call, c.reply)
	}
}

func TestAMissingFieldIsAMismatchOnceTheFieldIsKnown(t *testing.T) {
	w, cas := httpWorld(t, "register cas", calls.HTTP{Matched: "succeeded"}, ok("{}"), ok(`{"succeeded": true}`), ok("{}"))
	assert.Equal(t, "unknown: the reply is 200 {}, which lacks the result of the comparison", w.call(cas))
	assert.Equal(t, "ok -", w.call(cas))
	assert.Equal(t, "failed: the reply is 200 {}", w.call(cas))
	assert.Equal(t, 1, w.connections)
}

func TestAnErrorInPlaceOfTheComparisonLeavesItUnknown(t *testing.T) {
	timeout := ok(`{"error": "timeout"}`)
	w, cas := httpWorld(t, "register cas", calls.HTTP{Matched: "ok"}, ok(`{"ok": true}`), ok(`{"ok": false}`), timeout, timeout)
	assert.Equal(t, "ok -", w.call(cas))
	assert.Regexp(t, "^failed", w.call(cas))
	assert.Regexp(t, "^unknown", w.call(cas))
	w.run.CasErrorsAreRefusals = true
	assert.Regexp(t, "^failed", w.call(cas))
}

func TestAWriteFollowsOnlyARedirectThatAsksForIt(t *testing.T) {
	for _, c := range []struct {
		call     string
		status   int
		location string
		followed bool
	}{
		{"set add", 307, "http://db2/items", true},
		{"set add", 301, "/items/", true},
		{"set add", 302, "//db2/items", true},
		{"set add", 302, "/items", false},
		{"set add", 302, "//db/items", false},
		{"set add", 302, "//10.0.0.1/items", false},
		{"set add", 303, "http://db2/items", false},
		{"set add", 307, "https://db2/items", false},
		{"set read", 303, "all", true},
	} {
		redirect := fmt.Sprintf("HTTP/1.1 %d X\r\nLocation: %s\r\nContent-Length: 0\r\n\r\n", c.status, c.location)
		w, name := httpWorld(t, c.call, calls.HTTP{}, redirect, ok(""))
		outcome := w.call(name)
		if !c.followed {
			assert.Regexp(t, "^unknown", outcome, c)
			assert.Len(t, w.requests, 1, c)
			continue
		}
		assert.Regexp(t, "^ok", outcome, c)
		before, after := w.request(0), w.request(1)
		assert.Equal(t, before.Method, after.Method, c)
		assert.Equal(t, before.Header, after.Header, c)
		assert.Equal(t, strings.Contains(c.location, "db2"), w.result.Server == "10.0.0.2", c)
	}
}

func TestAServerThatAlwaysRedirectsToItsOwnNameIsFollowed(t *testing.T) {
	const redirect = "HTTP/1.1 302 X\r\nLocation: //db/items\r\nContent-Length: 0\r\n\r\n"
	w, name := httpWorld(t, "set add", calls.HTTP{}, redirect, redirect, redirect, redirect, redirect, redirect, ok(""), redirect, ok(""))
	for range 5 {
		require.Regexp(t, "^unknown", w.call(name))
	}
	require.Regexp(t, "^ok", w.call(name))
	require.Regexp(t, "^ok", w.call(name))
}

func (w *world) request(i int) *http.Request {
	_, text, _ := strings.Cut(w.requests[i], " ")
	r, err := http.ReadRequest(bufio.NewReader(strings.NewReader(text)))
	require.NoError(w.t, err)
	return r
}

func TestValuesStayData(t *testing.T) {
	const odd = `a/b?c=d #"\$VALUE@+`
	for body, want := range map[string]string{
		`{"$set": "\"$ODD", "b": $ODD, "n": $VALUE}`: `{"$set": "\"a/b?c=d #\"\\$VALUE@+", "b": "a/b?c=d #\"\\$VALUE@+", "n": 1002}`,
		"a=$ODD&v=$VALUE_BASE64\n":                   "a=a%2Fb%3Fc%3Dd%20%23%22%5C%24VALUE%40%2B&v=MTAwMg%3D%3D",
		"$$ODD ${VALUE}0 $ZOOBREAK_INSTANCE":         "$ODD 10020 2",
	} {
		set := calls.NewSet(workload.Set, map[string]string{"ODD": odd})
		_, err := set.AddHTTP("add", calls.HTTP{URL: "http://me:$ODD@$HOST/$ODD?q=é $ODD", Headers: map[string]string{"X": "$ODD"}, Body: body})
		require.NoError(t, err)
		w := newWorld(t, set, ok(""))
		assert.Equal(t, "ok -", w.call("add"))
		assert.Contains(t, set.Describe(callOf("add"), "db1"), "POST http://db1/$ODD?q=é $ODD ")

		r := w.request(0)
		_, password, _ := r.BasicAuth()
		sent, err := io.ReadAll(r.Body)
		require.NoError(t, err)
		assert.Equal(t, want, string(sent))
		assert.Equal(t, "identity", r.Header.Get("Accept-Encoding"))
		assert.Equal(t, []string{"/" + odd, "é " + odd, odd, odd}, []string{r.URL.Path, r.URL.Query().Get("q"), r.Header.Get("X"), password})
	}
}

func TestALongRequestIsSentInParts(t *testing.T) {
	body := strings.Repeat("x", 1<<20)
	w, add := httpWorld(t, "set add", calls.HTTP{Body: body})
	assert.Equal(t, "unknown: no answer within 1s", w.call(add))
	assert.GreaterOrEqual(t, strings.Count(strings.Join(w.requests, ""), "x"), len(body))
}
