package spec

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

var rewrite = flag.Bool("rewrite", false, "write scenario.schema.json anew")

// validator is the published schema, compiled by somebody else's code.
func validator(t *testing.T) *jsonschema.Schema {
	t.Helper()
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(Schema))
	require.NoError(t, err)
	c := jsonschema.NewCompiler()
	c.AssertFormat()
	require.NoError(t, c.AddResource("scenario.json", doc))
	s, err := c.Compile("scenario.json")
	require.NoError(t, err)
	return s
}

func valid(t *testing.T, s *jsonschema.Schema, text []byte) error {
	t.Helper()
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
	require.NoError(t, err)
	return s.Validate(doc)
}

// The published schema has the names that there are.
func TestThePublishedSchemaIsUpToDate(t *testing.T) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	require.NoError(t, e.Encode(schema()))
	if *rewrite {
		require.NoError(t, os.WriteFile("scenario.schema.json", b.Bytes(), 0o666))
		return
	}
	require.Equal(t, b.String(), string(Schema), "after a change of names: go test ./scenarios/spec -run Published -rewrite")
}

// Every built-in scenario can be said as data: the schema admits it, and what is read back draws the same plans.
func TestEveryBuiltInScenarioIsData(t *testing.T) {
	slowtest.EndToEnd(t)
	if testing.Short() {
		t.Skip("it reads hundreds of scenarios")
	}
	schema := validator(t)
	for _, s := range library.All() {
		text, err := json.MarshalIndent(Of(s), "", "  ")
		require.NoError(t, err)
		require.NoError(t, valid(t, schema, text), s.Name)
		if s.Name == "lock-pauses" || s.Name == "lock-crashes" {
			continue // what it draws can be run in tier B alone
		}
		same, _, err := Read(text)
		require.NoError(t, err, s.Name)
		for seed := range slowtest.Size[uint64](1, 3) {
			require.Equal(t, string(s.Draw(seed).JSON()), string(same.Draw(seed).JSON()), "%s, seed %d", s.Name, seed)
		}
		require.Equal(t, len(s.Checkers), len(same.Checkers), s.Name)
	}
}

const small = `{
  "scenario": 1,
  "name": "snapshots",
  "like": "recipe-lock",
  "servers": 5,
  "duration": "8s",
  "policies": ["java"],
  "faults": {
    "kinds": ["powerloss", "kill"],
    "max": 3,
    "until": "7s"
  },
  "fixed": {"knobs": {"snapshot_every": 2}, "beyond": true}
}`

// What a file says is so in all plans, and all else is as in the scenario that it is like.
func TestAFileChangesWhatItSays(t *testing.T) {
	require.NoError(t, valid(t, validator(t), []byte(small)))
	s, f, err := Read([]byte(small))
	require.NoError(t, err)
	base := library.Find("recipe-lock")
	require.Equal(t, base.Clients, f.Clients)
	require.Equal(t, base.Session, s.Session)
	for seed := range uint64(20) {
		p := s.Draw(seed)
		require.Equal(t, 5, p.Servers)
		require.Equal(t, 2, p.Knobs.SnapshotEvery)
		require.True(t, p.Beyond)
		require.Equal(t, "java", p.Policy)
		require.LessOrEqual(t, len(p.Faults), 3)
		for _, c := range p.Faults {
			require.Contains(t, []string{"powerloss", "kill"}, string(c.Kind))
		}
		require.NotEmpty(t, p.Ops)
		for _, op := range p.Ops {
			require.Less(t, op.At, p.Duration)
		}
	}
	out, _ := scenarios.Run(s, s.Draw(1), scenarios.Options{})
	require.Empty(t, out.Findings())
}

// What is wrong is named with its line and its path, and the schema refuses it, too, as far as a schema can.
func TestReadSaysWhatIsWrongAndWhere(t *testing.T) {
	schema := validator(t)
	for _, c := range []struct {
		old, new, says string
		admitted       bool // by the schema: it takes more than one value to see that it is wrong
	}{
		{`"servers": 5`, `"severs": 5`, `line 5, severs: there is no such field; there are $schema, scenario, name, `, false},
		{`"servers": 5`, `"servers": "five"`, `line 5, servers: it is a text, and must be a whole number`, false},
		{`"servers": 5`, `"servers": 12`, `line 5, servers: 12 is not 1 to 9`, false},
		{`"servers": 5`, `"settle": "0s"`, `line 5, settle: it is 0s; it must be 1s to 1h0m0s`, true},
		{`"servers": 5`, `"settle": "87600h"`, `line 5, settle: it is 87600h0m0s; it must be 1s to 1h0m0s`, true},
		{`"duration": "8s"`, `"duration": "2h"`, `line 6, duration: it is 2h0m0s; it must be at most 1h0m0s`, true},
		{`"servers": 5`, `"servers": 5, "servers": 3`, `line 5, servers: duplicate key`, true},
		{`"snapshot_every": 2`, `"container_check": "1ns"`, `container_check is 1ns; it must be at least 10ms`, true},
		{`"scenario": 1`, `"scenario": 2`, `line 2, scenario: it is 2, and this zoobreak reads 1`, false},
		{`"like": "recipe-lock"`, `"like": "recipe-clock"`, `line 4, like: no built-in scenario is called "recipe-clock"; `, false},
		{`"name": "snapshots"`, `"name": "Snap shots"`, `line 3, name: "Snap shots" is not a valid name`, false},
		{`"name": "snapshots"`, `"name": "servers"`, `line 3, name: "servers" is the name of a built-in scenario`, true},
		{`"kill"]`, `"slowthread"]`, `line 9, faults.kinds[1]: "slowthread" cannot be listed here; write with: [threads]`, false},
		{`"kill"]`, `"kil"]`, `line 9, faults.kinds[1]: "kil" is not among kill, restart, `, false},
		{`"max": 3`, `"max": 3, "events": ["x"]`, `line 10, faults.events[0]: "x" is not among acquire, `, false},
		{`"java"`, `"jaba"`, `line 7, policies[0]: "jaba" is not among default, java, `, false},
		{`"until": "7s"`, `"until": "soon"`, `line 11, faults.until: clock: "soon" is not a duration such as 2.5s`, false},
		{`"until": "7s"`, `"until": "9s"`, `line 11, faults.until: 9s is after the end of the scenario's duration, 8s`, true},
		{`"until": "7s"`, `"until": "1ms"`, `line 11, faults.until: 1ms is not after `, true},
		{`"until": "7s"`, `"until": "7s", "story": true`, `line 11, faults.story: recipe-lock draws none`, true},
		{`"snapshot_every"`, `"snapshots_every"`, `line 13, fixed.knobs.snapshots_every: there is no such field; there are window, `, false},
		{`"beyond": true`, `"bugs": ["x"]`, `line 13, fixed.bugs: scenario recipe-lock has no bug "x"`, true},
		{`"snapshot_every": 2`, `"snapshot_every": -2`, `line 1: it draws an invalid plan: for seed 1, knobs: snapshot_every is -2`, true},
		{`"fixed"`, `"checkers": ["sheriff"], "fixed"`, `line 13, checkers[0]: "sheriff" is not among `, true},
		{`"max": 3,`, `"max": 3`, `line 11: invalid character '"' after object key:value pair`, true},
	} {
		text := strings.Replace(small, c.old, c.new, 1)
		require.NotEqual(t, small, text, c.old)
		_, _, err := Read([]byte(text))
		require.ErrorContains(t, err, c.says)
		if !c.admitted {
			require.Error(t, valid(t, schema, []byte(text)), c.new)
		}
	}
}
