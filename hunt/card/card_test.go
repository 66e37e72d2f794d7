package card

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var rewrite = flag.Bool("rewrite", false, "write the golden files")

// golden compares a card with the file that shows it, and with the width of a terminal.
func golden(t *testing.T, name string, c *Card) {
	t.Helper()
	var b strings.Builder
	require.NoError(t, c.Write(&b))
	for _, l := range strings.Split(b.String(), "\n") {
		require.LessOrEqual(t, len(l), 120, l)
	}
	file := filepath.Join("testdata", name+".golden")
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(b.String()), 0o666))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(want), b.String())
}

// aLock is what a hunt of a lock leaves behind: it is safe until sessions end.
func aLock() *Card {
	t := Tally{}
	judged := map[string]int{"agreement": 9, "durability": 5, "liveness": 1, "effects": 40, "fenced-effects": 40, "belief": 12, "invariants": 999}
	for range 20 {
		t.Add(Run{Hardest: Interleavings, Examined: judged})
	}
	for range 15 {
		t.Add(Run{Hardest: ServerCrash, Examined: judged, Threats: map[string]int{"leader changed": 2, "epoch changed": 2}})
	}
	lost := map[string]int{"session lost while held": 1, "stale token rejected": 3}
	for range 7 {
		t.Add(Run{Hardest: SessionExpiry, Examined: judged, Threats: lost})
	}
	t.Add(Run{Hardest: SessionExpiry, Examined: judged, Threats: lost, Broken: []Breach{{"ME-belief", "belief"}}})
	t.Add(Run{Hardest: Pause, Examined: judged, Threats: lost, Broken: []Breach{{"ME-effect", "effects"}, {"ME-effect", "effects"}, {"ME-belief", "belief"}}})
	return &Card{Tally: t, Accepted: map[string]int{"ME-belief": 2}, Runs: 44, Findings: 1, Links: []Link{{"ME-effect", SessionExpiry, "789b"}}}
}

// A card is a staircase: each guarantee reaches up to where it breaks, and the shrunk plan says where that is.
func TestACardSaysHowFarEachGuaranteeReaches(t *testing.T) { golden(t, "lock", aLock()) }

// Clean runs say nothing about a rule whose precondition none of them reached.
func TestARuleThatWasNotExercisedHasNoRow(t *testing.T) {
	t.Parallel()
	tally, examined := Tally{}, map[string]int{"effects": 1}
	tally.Add(Run{Hardest: ServerCrash, Examined: examined})
	_, rows, notes := (&Card{Tally: tally, Runs: 1}).Grid()
	require.Empty(t, rows)
	require.Contains(t, notes, "rules not shown, because no run reached their precondition: 1")

	tally.Add(Run{Hardest: ServerCrash, Examined: examined, Threats: map[string]int{sessionLost: 1}})
	_, rows, _ = (&Card{Tally: tally, Runs: 2}).Grid()
	require.Equal(t, [][]string{{"Lost update under a lock (ME-effect)", "2 runs clean"}}, rows)
}

// Everything that is known at once, in every class, fits a terminal.
func TestManyGuaranteesStayReadable(t *testing.T) {
	all, threats := map[string]int{"a-checker-of-yours": 3}, map[string]int{}
	for _, c := range claims {
		all[c.checker], threats[c.threat] = 1, 1
	}
	tally := Tally{}
	for class := None; class < classes; class++ {
		for i := range 3 {
			threats["leader changed"] = i % 2
			tally.Add(Run{Hardest: class, Examined: all, Threats: threats})
		}
		tally.cell("ME-effect", "effects", class).Runs = 12_345
	}
	golden(t, "everything", &Card{Tally: tally, Runs: 27})
}

func TestNothingWasRun(t *testing.T) {
	var b strings.Builder
	require.NoError(t, (&Card{}).Write(&b))
	require.Empty(t, b.String())
}

// What hunts print as JSON can be read again.
func TestATallyIsData(t *testing.T) {
	tally := aLock().Tally
	b, err := json.Marshal(tally)
	require.NoError(t, err)
	require.Contains(t, string(b), `"session expiry":{"runs":8,"threatened":8,"broken":1}`)
	var same Tally
	require.NoError(t, json.Unmarshal(b, &same))
	require.Equal(t, tally, same)
	var c Class
	require.ErrorContains(t, c.UnmarshalText([]byte("earthquake")), `"earthquake" is not a class of faults`)
}

// Every kind of fault has a class: one that is forgotten would count as nothing.
func TestEveryFaultHasAClass(t *testing.T) {
	for _, k := range fault.General() {
		require.NotZero(t, kinds[k.Kind], k.Kind)
	}
	require.Len(t, kinds, len(fault.General()))
}

// A custom fault is as hard as the hardest that it is like.
var gale = fault.Custom{Info: fault.Info{Kind: "test.gale", Summary: "a test", Can: fault.AServer}, Like: []fault.Kind{fault.Isolate, fault.Pause, fault.Reset}}

func init() { fault.Register(gale) }

// How hard a run was is what really happened in it.
func TestTheHardestOfARun(t *testing.T) {
	did := func(kind fault.Kind, mattered int) *outcome.Outcome {
		return &outcome.Outcome{Faults: []outcome.FaultCount{{Kind: string(kind), Armed: 1, Fired: 1, Mattered: mattered}}}
	}
	turns := []history.Op{{Client: 1, Call: 1, Return: 2, Status: history.OK}, {Client: 2, Call: 3, Return: 4, Status: history.OK}}
	crowd := []history.Op{{Client: 1, Call: 1, Return: 3, Status: history.OK}, {Client: 2, Call: 2, Return: 4, Status: history.OK}}
	lost := []history.Op{{Client: 1, Call: 1, Return: 2, Status: history.Unknown}}
	ended, healed := history.Fact{Kind: history.SessionExpired}, history.Fact{Kind: history.Healed}
	for _, x := range []struct {
		why  string
		out  *outcome.Outcome
		log  *history.Log
		want Class
	}{
		{"one after the other", &outcome.Outcome{}, &history.Log{Ops: turns}, None},
		{"at the same time", &outcome.Outcome{}, &history.Log{Ops: crowd}, Interleavings},
		{"an answer is missing", &outcome.Outcome{}, &history.Log{Ops: lost}, LostReplies},
		{"a kill that changed nothing", did(fault.Kill, 0), &history.Log{Ops: turns}, None},
		{"a kill", did(fault.Kill, 1), &history.Log{Ops: lost}, ServerCrash},
		{"a partition", did(fault.Cut, 1), &history.Log{Ops: turns}, ShortCut},
		{"a partition that ends a session", did(fault.Cut, 1), &history.Log{Facts: []history.Fact{ended, healed}}, SessionExpiry},
		{"one that ends when all is over", did(fault.Cut, 1), &history.Log{Facts: []history.Fact{healed, ended}}, ShortCut},
		{"a pause that ends a session", did(fault.Pause, 1), &history.Log{Facts: []history.Fact{ended}}, Pause},
		{"a wrong clock", did(fault.ClockJump, 1), nil, ClockSkew},
		{"a custom fault", did(gale.Kind, 1), &history.Log{Ops: turns}, Pause},
		{"without evidence", &outcome.Outcome{}, nil, Interleavings},
		{"more than is promised", &outcome.Outcome{Beyond: true}, nil, Beyond},
	} {
		require.Equal(t, x.want, Hardest(x.log, x.out), x.why)
	}
}

func TestACustomCheckIsNotTakenForItsBuiltInNamesake(t *testing.T) {
	builtIn, custom, run := Tally{}, Tally{}, Run{Hardest: 1, Examined: map[string]int{"progress": 1}}
	builtIn.Add(run)
	require.Contains(t, builtIn.order(), "progress-between-faults")
	run.Namesakes = []string{"progress"}
	custom.Add(run)
	require.Equal(t, []string{"progress"}, custom.ByRule().order())
	run.Broken = []Breach{{Rule: "STUCK", Checker: "progress"}}
	custom.Add(run)
	require.Equal(t, []string{"STUCK"}, custom.ByRule().order())
}

// A check of somebody else's is not said to hold once a rule of it has broken.
func TestTheRunsOfAForeignCheckAreThoseOfItsRule(t *testing.T) {
	tally, held := Tally{}, Run{Hardest: 1, Examined: map[string]int{"promptly": 1}, Endangered: []string{"promptly"}}
	tally.Add(held)
	require.Equal(t, Cell{Runs: 1, Threatened: 1}, tally.ByRule()["promptly"].Classes[1])
	held.Broken = []Breach{{Rule: "SLOW", Checker: "promptly"}}
	tally.Add(held)
	require.Len(t, tally.ByRule(), 1)
	require.Equal(t, Cell{Runs: 2, Threatened: 2, Broken: 1}, tally.ByRule()["SLOW"].Classes[1])
}
