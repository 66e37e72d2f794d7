package main

import (
	"bytes"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/play"
	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/play/web"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/scenarios"
)

func playCommand() *cobra.Command {
	var seed uint64
	var out string
	var browser bool
	c := &cobra.Command{
		Use: "play SCENARIO", Short: "Inject faults by hand, one event at a time", Args: cobra.ExactArgs(1),
		Long: `Play pauses a scenario between events and shows the state of each client and server. You choose the next
fault, until a rule is violated or the run ends. Your choices are saved as a plan, with a report.`,
		Example: `  zoobreak play naive-b13`,
		RunE:    func(c *cobra.Command, args []string) error { return playScenario(c, args[0], seed, out, browser) },
	}
	c.Flags().Uint64Var(&seed, "seed", 0, "start from the plan of this seed, instead of the smallest known one")
	c.Flags().StringVar(&out, "out", defaultOut, "`directory` for plans and reports")
	c.Flags().BoolVar(&browser, "ui", false, "play in a browser, at the URL that is printed")
	addTier(c)
	return c
}

func playScenario(c *cobra.Command, name string, seed uint64, out string, browser bool) error {
	s, err := find(name)
	if err == nil {
		err = exactly(c, s)
	}
	if err != nil {
		return err
	}
	pool, err := newPool(1)
	if err != nil {
		return err
	}
	defer pool.Close()
	with := &player{scenario: s, named: name, pool: pool, out: out}
	stage, err := play.Set(s, seed, with.program())
	if err != nil {
		return internal(err)
	}
	game, err := play.Begin(stage, with.program())
	if err != nil {
		return internal(err)
	}
	if browser {
		return with.serve(c, game)
	}
	return internal(talk(game, c.InOrStdin(), c.OutOrStdout()))
}

// serve shows the game beside the findings, so that the report is at hand of what was broken.
func (p *player) serve(c *cobra.Command, game *play.Game) error {
	if err := hunt.MakeOut(p.out); err != nil {
		return usage("%v", err)
	}
	s, err := openUI(p.out)
	if err != nil {
		return err
	}
	defer s.Close()
	s.Add("play", web.New(game, func() string { return p.report }))
	return listen(c, s, "127.0.0.1:0", "play/")
}

// player runs and keeps the plans of a game.
type player struct {
	scenario *scenarios.Scenario
	named    string // how the user named it, which may be a file
	pool     *worker.Pool
	out      string
	report   string // of what was broken last, from the page of the game
}

func (p *player) program() play.Program {
	return play.Program{Run: p.run, Telling: hunt.Telling, Save: p.save}
}

func (p *player) run(plan *scenarios.Plan) (*outcome.Outcome, error) {
	return p.pool.Run(trial.New(p.scenario.Name, trial.Source{Plan: plan.JSON()}, trial.History))
}

// save keeps what broke as a hunt does, and of what held the plan alone.
func (p *player) save(plan *scenarios.Plan, o *outcome.Outcome, broken *outcome.Finding) (again string, err error) {
	name := "play-" + p.scenario.Name
	if p.report = ""; broken == nil {
		file := filepath.Join(p.out, p.freeName(name, ".json", plan))
		if err := hunt.MakeOut(p.out); err != nil {
			return "", err
		}
		again := replayOf(file, p.scenario.Tier())
		if isScenarioFile(p.named) {
			again = inTier(zoobreak("run", cmdline.Path(p.named), "--plan", file), p.scenario.Tier())
		}
		return again.String(), ownfiles.Replace(file, plan.JSON())
	}
	found := hunt.Seen(p.scenario, plan, o, *broken)
	name = p.freeName(name+"-"+found.ID(), "", plan)
	if err := found.SaveAs(p.out, name); err != nil {
		return "", err
	}
	dir := filepath.Join(p.out, name)
	p.report = "../" + filepath.Base(dir) + "/" + hunt.PageFile
	if err := keepScenario(p.scenario, dir); err != nil {
		return "", err
	}
	_, err = render(dir)
	return replayOf(dir, p.scenario.Tier()).String(), err
}

// freeName numbers the games of a scenario, so that none replaces another. A game that is played again keeps its name.
func (p *player) freeName(stem, extension string, plan *scenarios.Plan) string {
	name := stem + extension
	for n := 2; exists(filepath.Join(p.out, name)) && !holdsPlan(filepath.Join(p.out, name), plan); n++ {
		name = fmt.Sprint(stem, "-", n, extension)
	}
	return name
}

// holdsPlan ignores what saving adds to a plan.
func holdsPlan(path string, plan *scenarios.Plan) bool {
	old, _, err := hunt.LoadPlan(path)
	if err != nil {
		return false
	}
	old.Checkout, old.Architecture = plan.Checkout, plan.Architecture
	return bytes.Equal(old.Compact(), plan.Compact())
}
