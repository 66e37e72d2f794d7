package control_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/disk/memdisk"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/server/control"
	"github.com/zoobreak/zoobreak/server/faults"
)

// bound is how long what must happen may take.
const bound = 30 * time.Second

// receive fails the test if nothing arrives within bound.
func receive[T any](t testing.TB, c <-chan T) (value T) {
	t.Helper()
	select {
	case value = <-c:
	case <-time.After(bound):
		t.Fatalf("nothing arrived within %v", bound)
	}
	return value
}

// desk is a server, a client of it, and the endpoint.
type desk struct {
	t        *testing.T
	endpoint *control.Endpoint
	client   *zk.Conn
	events   chan zk.Event
	session  string
}

type quiet struct{}

func (quiet) Printf(string, ...any) {}

func open(t *testing.T) *desk {
	menu := faults.NewMenu()
	s, err := server.Start(server.Config{Client: "127.0.0.1:0", Files: memdisk.New(), Faults: menu})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Stop()) })
	receive(t, s.Ready())
	d := &desk{t: t, events: make(chan zk.Event, 1000)}
	d.endpoint, err = control.Open(control.New(menu, func() []*server.Server { return []*server.Server{s} }))
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, d.endpoint.Close()) })
	note := zk.WithEventCallback(func(ev zk.Event) { d.events <- ev })
	d.client, _, err = zk.Connect([]string{s.Addrs().Client}, bound, zk.WithLogger(quiet{}), note)
	require.NoError(t, err)
	t.Cleanup(d.client.Close)
	d.until(zk.StateHasSession)
	d.session = d.get("/sessions")["sessions"].([]any)[0].(map[string]any)["session"].(string)
	return d
}

func (d *desk) until(s zk.State) {
	d.t.Helper()
	for end := time.After(bound); ; {
		select {
		case ev := <-d.events:
			if ev.Type == zk.EventSession && ev.State == s {
				return
			}
		case <-end:
			require.Fail(d.t, "the session is never", s.String())
		}
	}
}

// call is a request with the token.
func (d *desk) call(method, path, body string) (int, map[string]any) {
	d.t.Helper()
	return send(d.t, method, d.endpoint.URL+path, "Bearer "+d.endpoint.Token, body)
}

func send(t *testing.T, method, to, authorization, body string) (int, map[string]any) {
	t.Helper()
	r, err := http.NewRequest(method, to, bytes.NewReader([]byte(body)))
	require.NoError(t, err)
	if authorization != "" {
		r.Header.Set("Authorization", authorization)
	}
	answer, err := http.DefaultClient.Do(r)
	require.NoError(t, err)
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	require.NoError(t, err)
	m := map[string]any{}
	require.NoError(t, json.Unmarshal(text, &m), "%s", text)
	return answer.StatusCode, m
}

func (d *desk) ok(method, path, body string) map[string]any {
	d.t.Helper()
	code, m := d.call(method, path, body)
	require.Equal(d.t, http.StatusOK, code, "%v", m)
	return m
}

func (d *desk) get(path string) map[string]any        { return d.ok("GET", path, "") }
func (d *desk) post(path, body string) map[string]any { return d.ok("POST", path, body) }
func (d *desk) create(path string, flags int32) (err error) {
	_, err = d.client.Create(path, []byte("x"), flags, zk.WorldACL(zk.PermAll))
	return err
}

func TestExpireAndDisconnectOverHTTP(t *testing.T) {
	slowtest.Mark(t)
	d := open(t)
	require.NoError(t, d.create("/e", zk.FlagEphemeral))
	require.Equal(t, "/e \"x\" ephemeral of 1\n", d.get("/tree")["text"])
	require.Equal(t, d.session, d.get("/tree?path=/e")["znodes"].([]any)[0].(map[string]any)["ephemeral_owner"])
	require.Equal(t, d.session, d.post("/disconnect", `{"session": "`+d.session+`"}`)["session"])
	d.until(zk.StateDisconnected)
	d.until(zk.StateHasSession)
	d.post("/expire", `{"session": "`+d.session+`"}`)
	require.Equal(t, "", d.get("/tree")["text"])
	d.until(zk.StateExpired)
}

func TestALostReplyOverHTTP(t *testing.T) {
	d := open(t)
	f := d.post("/lose-reply", `{"op": "create", "path": "/n*", "nth": 2}`)
	require.Equal(t, map[string]any{
		"id": 1.0, "kind": "lose-reply", "op": "create", "path": "/n*", "nth": 2.0, "times": 1.0, "fired": false, "seen": 0.0, "firings": []any{},
		"text": "lose-reply create /n* nth 2: never fired (0 matched)",
	}, f)
	require.NoError(t, d.create("/n1", 0))
	code, answer := d.call("GET", "/faults/1?wait=1ms", "")
	require.Equal(t, http.StatusServiceUnavailable, code)
	require.Equal(t, "faults: lose-reply create /n* nth 2 has not fired (1 matched): context deadline exceeded", answer["error"])
	require.ErrorIs(t, d.create("/n2", 0), zk.ErrConnectionClosed)
	f = d.get("/faults/1?wait=10s")
	require.Equal(t, true, f["fired"])
	did := f["firings"].([]any)[0].(map[string]any)
	require.Equal(t, d.session, did["session"])
	require.Equal(t, "/n2", did["path"])
	require.Equal(t, "/n1 \"x\"\n/n2 \"x\"\n", d.get("/tree")["text"])
	require.Len(t, d.get("/faults")["faults"], 1)
}

func TestALateEventOverHTTP(t *testing.T) {
	d := open(t)
	require.NoError(t, d.create("/n", 0))
	_, _, seen, err := d.client.GetW("/n")
	require.NoError(t, err)
	d.post("/delay-watch", `{"path": "/n", "delay": "20ms", "session": "`+d.session+`"}`)
	_, err = d.client.Set("/n", nil, 0)
	require.NoError(t, err)
	require.Equal(t, zk.EventNodeDataChanged, receive(t, seen).Type)
	require.Equal(t, true, d.get("/faults/1")["fired"])

	d.post("/delay-watch", `{"path": "/n", "delay": "1h"}`)
	d.ok("DELETE", "/faults/2", "")
	_, _, seen, err = d.client.GetW("/n")
	require.NoError(t, err)
	_, err = d.client.Set("/n", nil, 1)
	require.NoError(t, err)
	receive(t, seen)
	require.Equal(t, false, d.get("/faults/2")["fired"], "it was withdrawn")
}

func TestPauseOverHTTP(t *testing.T) {
	d := open(t)
	d.post("/pause", `{"for": "1h"}`)
	done := make(chan error, 1)
	go func() { done <- d.create("/a", 0) }()
	select {
	case err := <-done:
		require.Fail(t, "it is answered while the server stands still", "%v", err)
	case <-time.After(50 * time.Millisecond):
	}
	code, answer := d.call("POST", "/pause", `{"for": "1h"}`)
	require.Equal(t, http.StatusServiceUnavailable, code)
	require.Equal(t, "the server is paused", answer["error"])
	d.post("/resume", "")
	require.NoError(t, receive(t, done))
}

// Everything but the right token is refused, and nothing is done.
func TestNobodyGetsInWithoutTheToken(t *testing.T) {
	d := open(t)
	for _, shown := range []string{"", "Bearer", "Bearer ", "Bearer wrong", d.endpoint.Token, "Basic " + d.endpoint.Token, "Bearer " + d.endpoint.Token + "x"} {
		for _, path := range []string{"/expire", "/tree", "/nothing"} {
			code, answer := send(t, "POST", d.endpoint.URL+path, shown, `{"session": "`+d.session+`"}`)
			require.Equal(t, http.StatusUnauthorized, code, "%q", shown)
			require.Contains(t, answer["error"], "the token is missing or wrong")
		}
	}
	require.Len(t, d.get("/sessions")["sessions"], 1)
	at, err := url.Parse(d.endpoint.URL)
	require.NoError(t, err)
	require.Equal(t, "127.0.0.1", at.Hostname())
}

func TestWhatIsAskedForInVain(t *testing.T) {
	d := open(t)
	for _, c := range []struct {
		method, path, body string
		code               int
		sentence           string
	}{
		{"POST", "/expire", `{"session": "0x7"}`, 404, "there is no session 0x7; there are " + d.session},
		{"POST", "/expire", `{"session": 7}`, 404, "there is no session 0x7; there are " + d.session},
		{"POST", "/disconnect", `{"session": "0x7"}`, 404, "there is no session 0x7; there are " + d.session},
		{"POST", "/expire", `{}`, 400, "/expire needs a session"},
		{"POST", "/expire", `{"session": "mine"}`, 400, `the body is not valid JSON for /expire: "mine" is not a session id such as "0x100018a5c2a0000"`},
		{"POST", "/expire", ``, 400, "the body is not valid JSON for /expire: EOF"},
		{"POST", "/lose-reply", `{"op": "creat"}`, 400, `faults: lose-reply: there is no operation "creat"; there are *, addWatch, auth, check, checkWatches, closeSession, create, create2, createContainer, createSession, createTTL, delete, exists, getACL, getAllChildrenNumber, getChildren, getChildren2, getData, getEphemerals, multi, multiRead, ping, reconfig, removeWatches, sasl, setACL, setData, setWatches, setWatches2, sync, whoAmI`},
		{"POST", "/lose-reply", `{"op": "create", "path": "lock"}`, 400, `faults: lose-reply: the path "lock" does not begin with a slash`},
		{"POST", "/lose-reply", `{"op": "create", "nht": 1}`, 400, `the body is not valid JSON for /lose-reply: json: unknown field "nht"`},
		{"POST", "/lose-reply", `{"op": "create"} {}`, 400, "the body is not valid JSON for /lose-reply: there is more than one object"},
		{"POST", "/lose-reply", `{"kind": "delay-watch", "op": "create"}`, 400, "/lose-reply is for the kind lose-reply, not delay-watch"},
		{"POST", "/delay-watch", `{"path": "/a"}`, 400, "faults: delay-watch: the delay is 0s, and must be positive"},
		{"POST", "/delay-watch", `{"path": "/a", "delay": "soon"}`, 400, `the body is not valid JSON for /delay-watch: clock: "soon" is not a duration such as 2.5s`},
		{"POST", "/pause", `{}`, 400, "a pause must be positive, not 0s"},
		{"POST", "/pause", `{"for": "-1s"}`, 400, `the body is not valid JSON for /pause: clock: "-1s" is not a duration such as 2.5s`},
		{"GET", "/tree?path=a", "", 400, `path="a" is not the path of a node, such as /app/config`},
		{"GET", "/tree?path=/a", "", 404, "there is no node /a"},
		{"GET", "/faults/1", "", 404, `there is no fault "1"; 0 were requested, numbered from 1`},
		{"GET", "/faults/x", "", 404, `there is no fault "x"; 0 were requested, numbered from 1`},
		{"GET", "/expire", "", 404, "there is no GET /expire; there are POST /expire, /disconnect, /lose-reply, /delay-watch, /pause, /resume; GET /tree, /sessions, /faults, /faults/ID; DELETE /faults/ID"},
	} {
		code, answer := d.call(c.method, c.path, c.body)
		require.Equal(t, c.sentence, answer["error"])
		require.Equal(t, c.code, code, c.sentence)
	}
	d.post("/lose-reply", `{"op": "create"}`)
	code, answer := d.call("GET", "/faults/1?wait=2h", "")
	require.Equal(t, 400, code)
	require.Equal(t, `wait="2h" is not a duration such as 5s, up to 1m0s`, answer["error"])
}
