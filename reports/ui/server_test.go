package ui_test

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/ui"
)

// hostile is a text that does harm wherever it is taken for markup.
const hostile = `<script>ran=1</script><img src=x onerror=ran=1>"'`

// watched is a directory of findings, and a server for it.
type watched struct {
	*ui.Server
	dir, token string
}

func watch(t *testing.T) watched {
	dir := filepath.Join(t.TempDir(), "out")
	require.NoError(t, os.Mkdir(dir, 0o777))
	s, err := ui.New(dir)
	require.NoError(t, err)
	t.Cleanup(func() { s.Close() })
	u, err := url.Parse(s.URL(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 7}))
	require.NoError(t, err)
	return watched{s, dir, strings.Trim(u.Path, "/")}
}

// find puts a finding there as a hunt does: its data, and what is made from them.
func (w watched) find(t *testing.T, name string, change func(*reports.Record)) {
	t.Helper()
	from, to := filepath.Join("..", "page", "testdata", "lost-update"), filepath.Join(w.dir, name)
	require.NoError(t, os.CopyFS(to, os.DirFS(from)))
	b, err := os.ReadFile(filepath.Join(from, hunt.FindingFile))
	require.NoError(t, err)
	var r reports.Record
	require.NoError(t, json.Unmarshal(b, &r))
	change(&r)
	require.NoError(t, ownfiles.WriteFile(filepath.Join(to, hunt.FindingFile), hunt.Encode(r)))
	f, err := hunt.Open(to)
	require.NoError(t, err)
	require.NoError(t, hunt.Render(to, f))
}

// tell leaves word of a hunt.
func (w watched) tell(t *testing.T, p reports.Progress) {
	require.NoError(t, ownfiles.WriteFile(filepath.Join(w.dir, reports.ProgressFile), hunt.Encode(p)))
}

// ask returns what the server answers to a path that is sent as it stands here.
func (w watched) ask(method, host, path string) *httptest.ResponseRecorder {
	r, answer := httptest.NewRequest(method, "http://"+host+"/", nil), httptest.NewRecorder()
	u, err := url.ParseRequestURI(path)
	if err != nil {
		panic(err)
	}
	r.URL.Path, r.URL.RawPath = u.Path, u.RawPath
	w.ServeHTTP(answer, r)
	return answer
}

func TestWhoMayAsk(t *testing.T) {
	w := watch(t)
	w.Add("beside", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, r.Method, " ", r.URL.Path) }))
	for name, x := range map[string]struct {
		method, host, path string
		code               int
	}{
		"by the address that was printed": {"GET", "127.0.0.1:7", "/" + w.token + "/", 200},
		"by localhost":                    {"GET", "localhost:7", "/" + w.token + "/", 200},
		"by a number of the sixth kind":   {"HEAD", "[::1]:7", "/" + w.token + "/ui.js", 200},
		"without the last slash":          {"GET", "127.0.0.1:7", "/" + w.token, 301},
		"with another token":              {"GET", "127.0.0.1:7", "/" + strings.Repeat("A", len(w.token)) + "/", 403},
		"with half of it":                 {"GET", "127.0.0.1:7", "/" + w.token[:13] + "/", 403},
		"without any":                     {"GET", "127.0.0.1:7", "/", 403},
		"for something, without any":      {"GET", "127.0.0.1:7", "/events", 403},
		"by a name that leads here":       {"GET", "evil.example:7", "/" + w.token + "/", 421},
		"by a name without a port":        {"GET", "evil.example", "/" + w.token + "/", 421},
		"to change something":             {"POST", "127.0.0.1:7", "/" + w.token + "/", 405},
		"for pages beside":                {"POST", "127.0.0.1:7", "/" + w.token + "/beside/do", 200},
		"for pages beside, without any":   {"POST", "127.0.0.1:7", "/beside/do", 403},
	} {
		t.Run(name, func(t *testing.T) {
			answer := w.ask(x.method, x.host, x.path)
			require.Equal(t, x.code, answer.Code, answer.Body)
			if x.code >= 400 {
				require.NotContains(t, answer.Body.String(), w.token)
			}
			require.Contains(t, answer.Header().Get("Content-Security-Policy"), "default-src 'none'")
			require.Equal(t, "no-referrer", answer.Header().Get("Referrer-Policy"))
		})
	}
}

// Whatever is asked for, only files of findings are handed out.
func TestOnlyFilesOfFindings(t *testing.T) {
	w := watch(t)
	w.find(t, "one", func(*reports.Record) {})
	write := func(name string) {
		file := filepath.Join(w.dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o777))
		require.NoError(t, os.WriteFile(file, []byte("secret"), 0o666))
	}
	write("../secret.txt")
	write("../finding.json")
	write("beside.txt")
	write("other/notes.txt")
	write("one/deeper/notes.txt")
	write("one/id_rsa")
	write(".hidden/finding.json")
	require.NoError(t, os.Symlink("../../secret.txt", filepath.Join(w.dir, "one", "link.txt")))
	require.NoError(t, os.Symlink("..", filepath.Join(w.dir, "up")))
	for path, code := range map[string]int{
		"one/report.html": 200, "one/finding.json": 200, "one/history.jsonl": 200,
		"one/none.txt": 404, "one/": 404, "one": 404, "one/deeper/notes.txt": 404, "one/deeper": 404, "one/id_rsa": 404,
		"beside.txt": 404, "other/notes.txt": 404, ".hidden/finding.json": 404, "hunt.json": 404,
		"one/link.txt": 404, "up/secret.txt": 404, "../secret.txt": 404, "../finding.json": 404, "one/../../secret.txt": 404, "..%2Fsecret.txt": 404,
		"one%2F..%2F..%2Fsecret.txt": 404, "one/..%5C..%5Csecret.txt": 404, "/etc/passwd.txt": 404, "one//report.html": 404, "./one/report.html": 404, "one/report.html%00.txt": 404,
	} {
		answer := w.ask("GET", "127.0.0.1:7", "/"+w.token+"/"+path)
		require.Equal(t, code, answer.Code, path)
		require.NotContains(t, answer.Body.String(), "secret", path)
	}
	page := w.ask("GET", "127.0.0.1:7", "/"+w.token+"/one/report.html").Header()
	require.Contains(t, page.Get("Content-Security-Policy"), "sandbox allow-scripts", "a report is as if from another site")
	require.NotContains(t, page.Get("Content-Security-Policy"), "allow-same-origin")
	require.Equal(t, "text/plain; charset=utf-8", w.ask("GET", "127.0.0.1:7", "/"+w.token+"/one/finding.json").Header().Get("Content-Type"))
}

// told is what the page is told.
type told struct {
	Dir      string
	Hunt     *reports.Progress
	Findings []struct {
		Dir, Headline, Message string
		Files                  []string
	}
}

// listen returns what comes next from the server, as long as it takes.
func (w watched) listen(t *testing.T) (next func() told) {
	s := httptest.NewServer(w)
	t.Cleanup(s.Close)
	answer, err := http.Get(s.URL + "/" + w.token + "/events")
	require.NoError(t, err)
	t.Cleanup(func() { answer.Body.Close() }) // before the server is closed, which waits for it
	require.Equal(t, "text/event-stream", answer.Header.Get("Content-Type"))
	lines := bufio.NewReader(answer.Body)
	return func() (x told) {
		line, err := lines.ReadString('\n')
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal([]byte(strings.TrimPrefix(line, "data: ")), &x))
		empty, err := lines.ReadString('\n')
		require.NoError(t, err)
		require.Equal(t, "\n", empty)
		return x
	}
}

// A hunt goes on, and whoever watches hears of all of it, in order.
func TestALiveHunt(t *testing.T) {
	slowtest.Mark(t)
	w := watch(t)
	next := w.listen(t)
	until := func(is func(told) bool) (x told) {
		for x = next(); !is(x); x = next() {
		}
		return x
	}
	begin := next()
	require.Nil(t, begin.Hunt)
	require.Empty(t, begin.Findings)

	w.tell(t, reports.Progress{Hunted: []string{"lock: clients take turns"}, State: reports.Running, Runs: 7, Account: hostile + "\nx\u202ey"})
	x := until(func(x told) bool { return x.Hunt != nil })
	require.Equal(t, 7, x.Hunt.Runs)
	require.Equal(t, hostile+"\nx\ufffdy", x.Hunt.Account, "a text stays what it is, but for what turns the direction of writing")

	w.find(t, "one", func(r *reports.Record) { r.Finding.Message, r.Program = hostile, hostile+"\u202e" })
	x = until(func(x told) bool { return len(x.Findings) == 1 && len(x.Findings[0].Files) == 8 })
	require.Equal(t, hostile, x.Findings[0].Message)
	require.Equal(t, hostile+"\ufffd: Lost update under a lock (update lost after session loss)", x.Findings[0].Headline)
	require.Equal(t, "report.html", x.Findings[0].Files[0])

	w.find(t, "another", func(*reports.Record) {})
	later := time.Now().Add(time.Minute)
	require.NoError(t, os.Chtimes(filepath.Join(w.dir, "another", hunt.FindingFile), later, later))
	x = until(func(x told) bool { return len(x.Findings) == 2 })
	require.Equal(t, []string{"one", "another"}, []string{x.Findings[0].Dir, x.Findings[1].Dir}, "in the order in which they were found")

	w.tell(t, reports.Progress{State: reports.Over, Runs: 8})
	require.Equal(t, 8, until(func(x told) bool { return x.Hunt.State == reports.Over }).Hunt.Runs)
}

// What is half written, or no finding at all, is left out, and does not keep the rest from being shown.
func TestWhatCannotBeRead(t *testing.T) {
	w := watch(t)
	require.NoError(t, os.Mkdir(filepath.Join(w.dir, "half"), 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(w.dir, "half", hunt.FindingFile), []byte(`{"finding": {`), 0o666))
	require.NoError(t, os.WriteFile(filepath.Join(w.dir, reports.ProgressFile), []byte(`[]`), 0o666))
	w.find(t, "whole", func(r *reports.Record) { r.Finding = outcome.Finding{} })
	x := w.listen(t)()
	require.Nil(t, x.Hunt)
	require.Len(t, x.Findings, 1)
}

func TestServingEnds(t *testing.T) {
	w := watch(t)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	ctx, stop := context.WithCancel(context.Background())
	over := make(chan error)
	go func() { over <- w.Serve(ctx, l) }()
	answer, err := http.Get(w.URL(l.Addr()) + "events")
	require.NoError(t, err)
	stop()
	require.NoError(t, <-over)
	defer answer.Body.Close()
	io.Copy(io.Discard, answer.Body) // it ends, whether in order or cut off
}

func TestThereMustBeADirectory(t *testing.T) {
	_, err := ui.New(filepath.Join(t.TempDir(), "none"))
	require.ErrorIs(t, err, os.ErrNotExist)
}

func TestOnlyTheIndexOfACampaign(t *testing.T) {
	w := watch(t)
	require.NoError(t, os.WriteFile(filepath.Join(w.dir, reports.CampaignPage), []byte("the page"), 0o666))
	require.Equal(t, 404, w.ask("GET", "localhost", "/"+w.token+"/index.html").Code)
	require.NoError(t, hunt.SaveOverview(w.dir, &reports.Campaign{}))
	require.Equal(t, "the page", w.ask("GET", "localhost", "/"+w.token+"/index.html").Body.String())
}

func TestOnlyOurOwnOriginMayAsk(t *testing.T) {
	t.Parallel()
	w := watch(t)
	w.Add("play", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	for _, c := range []struct {
		origin, site string
		code         int
	}{
		{"", "", 200}, {"http://127.0.0.1:7", "same-origin", 200}, {"null", "same-origin", 200},
		{"http://127.0.0.1:8", "same-site", 403}, {"https://other.example", "", 403}, {"null", "cross-site", 403}, {"null", "", 403},
	} {
		for path, method := range map[string]string{"/": "GET", "/play/do": "POST"} {
			r, answer := httptest.NewRequest(method, "http://127.0.0.1:7/"+w.token+path, nil), httptest.NewRecorder()
			r.Header.Set("Origin", c.origin)
			r.Header.Set("Sec-Fetch-Site", c.site)
			w.ServeHTTP(answer, r)
			require.Equal(t, c.code, answer.Code, "%v %s", c, path)
		}
	}
}
