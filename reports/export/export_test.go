package export_test

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/export"
)

var rewrite = flag.Bool("rewrite", false, "write the golden file instead of comparing with it")

func requireGolden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *rewrite {
		require.NoError(t, os.MkdirAll("testdata", 0o777))
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err, "run the test with -rewrite to make the golden file")
	require.Equal(t, string(want), got)
}

func lostUpdate(t *testing.T) reports.Finding {
	f, err := hunt.Open(filepath.Join("..", "page", "testdata", "lost-update"))
	require.NoError(t, err)
	f.Command = "zoobreak replay lost-update"
	return f
}

// What ui.perfetto.dev asks for: names before use, and no two slices of one thread that overlap.
func TestPerfetto(t *testing.T) {
	var b bytes.Buffer
	require.NoError(t, export.Perfetto(&b, lostUpdate(t)))
	var got struct {
		TraceEvents []struct {
			Name, Ph string
			Pid, Tid int
			Ts, Dur  float64
			Args     struct{ Name string }
		}
	}
	require.NoError(t, json.Unmarshal(b.Bytes(), &got))
	processes, threads, ends, names := map[int]string{}, map[int]string{}, map[int]float64{}, map[string]bool{}
	for _, e := range got.TraceEvents {
		switch e.Name {
		case "process_name":
			processes[e.Pid] = e.Args.Name
			continue
		case "thread_name":
			threads[e.Tid] = e.Args.Name
			continue
		}
		require.Contains(t, processes, e.Pid)
		require.Contains(t, threads, e.Tid)
		names[processes[e.Pid]+"/"+threads[e.Tid]+"/"+e.Name] = true
		if e.Ph == "X" {
			require.GreaterOrEqual(t, e.Ts, ends[e.Tid], "%s: slices overlap", threads[e.Tid])
			ends[e.Tid] = e.Ts + e.Dur
		}
	}
	for _, name := range []string{"server 3/role/leading", "client B/holds//lock", "client B/events/writes the counter of /lock = 1 (version 2)", "server 1/messages/79 bytes from client B"} {
		require.True(t, names[name], name)
	}
}

func TestPerfettoOfNothing(t *testing.T) {
	var b bytes.Buffer
	require.NoError(t, export.Perfetto(&b, reports.Finding{Outcome: &outcome.Outcome{}}))
	require.Equal(t, "{\"displayTimeUnit\":\"ms\",\"traceEvents\":[]}\n", b.String())
}

func TestJUnit(t *testing.T) {
	hostile := lostUpdate(t)
	hostile.Title = "]]></failure><x a=\"\x00\u202e\">"
	var b bytes.Buffer
	require.NoError(t, export.JUnit(&b, []export.Suite{
		{Name: "naive-b13", Tests: []export.Test{{Name: "effects", Findings: []reports.Finding{lostUpdate(t)}}, {Name: "belief", Skipped: "never had anything to examine"}, {Name: "agreement"}}},
		{Name: "odd", Tests: []export.Test{{Name: "effects", Findings: []reports.Finding{hostile, lostUpdate(t)}}}},
	}))
	requireGolden(t, "junit.xml", b.String())
	var back struct {
		Tests    int `xml:"tests,attr"`
		Failures int `xml:"failures,attr"`
		Suites   []struct {
			Cases []struct {
				Failure string `xml:"failure"`
			} `xml:"testcase"`
		} `xml:"testsuite"`
	}
	require.NoError(t, xml.Unmarshal(b.Bytes(), &back))
	require.Equal(t, []int{4, 2}, []int{back.Tests, back.Failures})
	require.Contains(t, back.Suites[0].Cases[2].Failure, "zoobreak replay lost-update", "the text says how to see it")
}
