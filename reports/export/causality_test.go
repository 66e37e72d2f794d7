package export_test

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/export"
	"github.com/zoobreak/zoobreak/wire"
)

// shiviz is what ShiViz takes a log apart with, unless it is told otherwise.
var shiviz = regexp.MustCompile(`(?P<event>.*)\n(?P<host>\S*) (?P<clock>{.*})`)

// hostile puts a text that is harmful somewhere wherever a program can put one.
func hostile(t *testing.T) reports.Finding {
	f := lostUpdate(t)
	for i := range f.Outcome.History.Ops {
		op := &f.Outcome.History.Ops[i]
		op.Name, op.Path = "\"];\n}\\\" {\"a\":1}\\n\x00", wire.Path("\nserver-1 {\"server-1\":1}\n")
	}
	return f
}

// ShiViz asks of vector clocks that each host counts its events, and that who has heard of an event has heard of
// all that it had.
func TestShiViz(t *testing.T) {
	for _, f := range []reports.Finding{lostUpdate(t), hostile(t)} {
		var b bytes.Buffer
		require.NoError(t, export.ShiViz(&b, f))
		all := shiviz.FindAllStringSubmatch(b.String(), -1)
		require.Len(t, all, len(reports.Events(f)))
		require.Equal(t, 2*len(all), strings.Count(b.String(), "\n"), "nothing is left over")
		clocks := map[string][]map[string]int{}
		for _, m := range all {
			var clock map[string]int
			require.NoError(t, json.Unmarshal([]byte(m[3]), &clock))
			clocks[m[2]] = append(clocks[m[2]], clock)
			require.Equal(t, len(clocks[m[2]]), clock[m[2]], "%s counts its events", m[2])
		}
		heard := 0
		for host, own := range clocks {
			for _, clock := range own {
				for other, n := range clock {
					require.LessOrEqual(t, n, len(clocks[other]), "%s has heard of what there is", host)
					for third, m := range clocks[other][n-1] {
						require.GreaterOrEqual(t, clock[third], m, "%s has heard of %s by way of %s", host, third, other)
					}
					heard++
				}
			}
		}
		require.Greater(t, heard, len(all))
	}
}

func TestGraphviz(t *testing.T) {
	var b bytes.Buffer
	require.NoError(t, export.Graphviz(&b, lostUpdate(t)))
	requireGolden(t, "happens-before.dot", b.String())
}

// What a program calls its things is text in the graph, and changes nothing in it. Graphviz itself says so.
func TestGraphvizTakesIt(t *testing.T) {
	dot, err := exec.LookPath("dot")
	if err != nil {
		t.Skip("there is no Graphviz on this machine")
	}
	for name, f := range map[string]reports.Finding{"a lost update": lostUpdate(t), "hostile names": hostile(t), "nothing": {Outcome: &outcome.Outcome{}}} {
		t.Run(name, func(t *testing.T) {
			var source, drawn bytes.Buffer
			require.NoError(t, export.Graphviz(&source, f))
			c := exec.Command(dot, "-Tplain")
			c.Stdin, c.Stdout = &source, &drawn
			said := &bytes.Buffer{}
			c.Stderr = said
			require.NoError(t, c.Run(), "%s", said)
			require.Empty(t, said.String())
			require.Len(t, reports.Story(f), strings.Count(drawn.String(), "\nnode "))
		})
	}
}
