package web_test

import (
	"encoding/json"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/play"
	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/play/web"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
)

func open(t *testing.T) *web.Page {
	all := catalogue.All()
	s := all[slices.IndexFunc(all, func(s *scenarios.Scenario) bool { return s.Name == "naive-b13" })]
	with := play.Program{
		Run: func(p *scenarios.Plan) (*outcome.Outcome, error) {
			out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
			return out, nil
		},
		Telling: hunt.Telling,
		Save:    func(*scenarios.Plan, *outcome.Outcome, *outcome.Finding) (string, error) { return "replay it", nil },
	}
	stage, err := play.Set(s, 0, with)
	require.NoError(t, err)
	g, err := play.Begin(stage, with)
	require.NoError(t, err)
	return web.New(g, func() string { return "../report.html" })
}

func TestWhatCanBeAsked(t *testing.T) {
	p := open(t)
	for _, x := range []struct {
		method, path, body string
		code               int
	}{
		{"GET", "/", "", 200}, {"GET", "/page.css", "", 200}, {"GET", "/page.js", "", 200}, {"GET", "/other", "", 404},
		{"POST", "/", "", 405}, {"DELETE", "/do", "", 405}, {"GET", "/do", "", 404},
		{"POST", "/do", "next", 200}, {"POST", "/do", strings.Repeat("x", 1001), 413},
	} {
		answer := httptest.NewRecorder()
		p.ServeHTTP(answer, httptest.NewRequest(x.method, x.path, strings.NewReader(x.body)))
		require.Equal(t, x.code, answer.Code, "%s %s", x.method, x.path)
	}
}

// A command is answered by what there is then, by what is wrong with it, or by how the game has ended.
func TestAGame(t *testing.T) {
	p := open(t)
	type told struct {
		Rows                 []play.Row
		Said, Ending, Report string
		Who                  []string
	}
	do := func(line string) (x told) {
		answer := httptest.NewRecorder()
		p.ServeHTTP(answer, httptest.NewRequest("POST", "/do", strings.NewReader(line)))
		require.NoError(t, json.Unmarshal(answer.Body.Bytes(), &x))
		return x
	}
	begin := do("look")
	require.Equal(t, []string{"A", "B", "1", "2", "3", "leader", "follower", "servers"}, begin.Who)
	require.Equal(t, begin, do("look"), "who looks changes nothing")
	require.Contains(t, do("pause nobody").Said, `No host is called "nobody"`)
	require.Equal(t, "0.547801s", do("wait 46ms").Rows[0].Label)
	require.Empty(t, do("pause A 6").Said)
	end := do("end")
	require.Empty(t, end.Rows)
	require.Contains(t, end.Ending, "VIOLATION, with 1 fault")
	require.Equal(t, "../report.html", end.Report)
	hint := do("hint")
	require.Contains(t, hint.Said, "It takes")
	require.Equal(t, []string{end.Ending, end.Report}, []string{hint.Ending, hint.Report})
	back := do("undo")
	require.NotEmpty(t, back.Rows)
	require.Empty(t, back.Ending)
	require.Contains(t, do("quit").Said, "Ctrl-C")
}
