package play_test

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/play"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var rewrite = flag.Bool("rewrite", false, "write the golden files instead of comparing with them")

// saved is what a game has kept.
type saved struct {
	plan   []byte
	broken *outcome.Finding
}

func scenario(t require.TestingT, name string) *scenarios.Scenario {
	all := catalogue.All()
	i := slices.IndexFunc(all, func(s *scenarios.Scenario) bool { return s.Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	return all[i]
}

// program runs plans in this process, and remembers what was kept last.
func program(s *scenarios.Scenario, kept *saved) play.Program {
	return play.Program{
		Run: func(p *scenarios.Plan) (*outcome.Outcome, error) {
			out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
			return out, nil
		},
		Telling: hunt.Telling,
		Save: func(p *scenarios.Plan, _ *outcome.Outcome, broken *outcome.Finding) (string, error) {
			*kept = saved{p.JSON(), broken}
			return "zoobreak replay FILE", nil
		},
	}
}

func begin(t require.TestingT, name string, kept *saved) *play.Game {
	s := scenario(t, name)
	stage, err := play.Set(s, 0, program(s, kept))
	require.NoError(t, err)
	g, err := play.Begin(stage, program(s, kept))
	require.NoError(t, err)
	return g
}

// People break things, mistype, and change their minds.
func TestGames(t *testing.T) {
	for _, game := range []struct{ name, scenario, commands, rule string }{
		{"holder-stands-still", "naive-b13", "?,next A,n A,,,,,print A,pause A,hint,wait 1.5,end,undo,undo,undo,undo,next A,next A,next A,next A,next A,pause a 6,next 3,end,next,undo", "ME-effect"},
		{"answer-is-lost", "naive-b01", ",,,,,,lose B,next B,,,,end", "LIVE"},
		{"cut-off", "naive-b14", "next A,next A,next A,next A,next A,next A,next A,next A,next A,delay A 7,end", "ME-live"},
		{"mistyped", "naive-b13", "crash A 200ms,dance,lose,lose X,lose 4,pause A soon,wait,wait -1s,expire 2,fault,fault for 2s explode leader,fault for 2s wipe servers,fault for 2s slowlink client A by 50ms,delay servers,next leader,undo,undo,print X", ""},
		{"the-way-around", "naive-b01-fixed", ",,,,,,lose B,end", ""},
		{"nothing-to-do", "naive-b08", "end", "COUNTER"},
	} {
		t.Run(game.name, func(t *testing.T) {
			var kept saved
			g := begin(t, game.scenario, &kept)
			var b strings.Builder
			b.WriteString(g.Hello())
			for _, line := range strings.Split(game.commands, ",") {
				answer, over := g.Do(line)
				require.False(t, over)
				b.WriteString("> " + line + "\n" + answer)
			}
			golden(t, filepath.Join("testdata", game.name+".txt"), b.String())
			if game.rule != "" {
				replays(t, kept, game.rule)
			}
		})
	}
}

// replays runs a plan as it was kept: it breaks the same promise in the same way.
func replays(t *testing.T, kept saved, rule string) {
	require.Equal(t, rule, kept.broken.Rule)
	plan, err := scenarios.ParsePlan(kept.plan)
	require.NoError(t, err)
	out, _ := scenarios.Run(scenario(t, plan.Scenario), plan, scenarios.Options{})
	again, ok := out.Find(kept.broken.Signature)
	require.True(t, ok)
	require.Equal(t, *kept.broken, again)
}

func golden(t *testing.T, file, got string) {
	if *rewrite {
		require.NoError(t, os.MkdirAll("testdata", 0o777))
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err, "run the test with -rewrite to make the golden file")
	require.Equal(t, string(want), got)
}

// Every mistake can be broken on its stage: by itself, or by the faults that are known to break it.
func TestEveryMistakeCanBeBroken(t *testing.T) {
	slowtest.Mark(t)
	for _, p := range catalogue.Pairs() {
		t.Run(p.ID, func(t *testing.T) {
			t.Parallel()
			stage, err := play.Set(p.Naive, 0, program(p.Naive, &saved{}))
			require.NoError(t, err)
			require.Empty(t, stage.Plan.Faults)
			breaks := func(faults []fault.Clause) bool {
				plan := *stage.Plan
				plan.Faults = faults
				out, _ := scenarios.Run(p.Naive, &plan, scenarios.Options{})
				return slices.ContainsFunc(out.Findings(), func(f outcome.Finding) bool { return f.Rule == p.Rule })
			}
			require.True(t, breaks(stage.Known.Faults))
			require.Equal(t, len(stage.Known.Faults) == 0, breaks(nil), "it breaks without a fault if that is known")
		})
	}
}

// moved begins the answer to a command that has led somewhere else.
var moved = regexp.MustCompile(`^\n(\d+\.\d{6}s|VIOLATION|NO VIOLATION)`)

// Whatever is typed, there is an answer, which fits the oldest terminals, and what was done can be undone.
func TestAnyCommandsAreAnswered(t *testing.T) {
	slowtest.RapidChecks(t, 20)
	slowtest.Mark(t)
	command := rapid.SampledFrom([]string{"", "next A", "next 2", "wait 900ms", "delay A", "lose B", "pause B 5", "crash leader", "crash A 200ms",
		"expire A", "fault for 1s clockfreeze client A", "end", "undo", "hint", "?", "x"})
	rapid.Check(t, func(t *rapid.T) {
		g := begin(t, "naive-b13", &saved{})
		for _, line := range rapid.SliceOfN(command, 1, 12).Draw(t, "commands") {
			before, _ := g.Do("print")
			answer, _ := g.Do(line)
			rows := strings.Split(answer, "\n")
			require.LessOrEqual(t, len(rows), 24, answer)
			for _, row := range rows {
				require.LessOrEqual(t, len([]rune(row)), 79, row)
			}
			if moved.MatchString(answer) && line != "undo" {
				g.Do("undo")
				after, _ := g.Do("print")
				require.Equal(t, before, after)
				again, _ := g.Do(line)
				require.Equal(t, answer, again)
			}
		}
	})
}
