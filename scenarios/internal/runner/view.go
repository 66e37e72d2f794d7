package runner

import (
	"path"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// NewView returns how the real processes of a run see this machine, or nil if they see it as it is. All roles share it, so
// they can pass paths to each other. The system is nil unless the scenario is a file. It completes c.
func NewView(roles []resolved.Role, system *deploy.System, rules engine.Rules, c view.Config) *view.View {
	if len(roles) == 0 || rules.RealUserAndPaths {
		return nil
	}
	c.Uniform, c.IgnoresChecksums = rules.UniformCheckout, rules.ChecksumsIgnored
	c.DatesCachedJars = rules.DatedCachedJars
	if system != nil {
		c.Project, c.Relative = system.Dir, system.RelativePaths
		return view.New(c)
	}
	for _, r := range roles {
		if !path.IsAbs(r.Command.Dir) {
			c.Relative = append(c.Relative, r.Command.Dir)
		}
		c.AddTemporary(slices.Concat(r.Command.Args, r.Command.Env, []string{r.Command.Dir}))
	}
	return view.New(c)
}

// hideFolderNames precedes the checks, because a signature must be the same in each copy of a project.
func (w *world) hideFolderNames(log *history.Log) {
	v := w.scenario.View
	if v == nil || v.IsUniform() {
		return
	}
	texts := printedTexts(log)
	for _, f := range log.Facts {
		if f.Guest != nil && f.Guest.Failure != nil {
			texts = append(texts, &f.Guest.Failure.Error, &f.Guest.Failure.Message)
		}
	}
	for _, text := range texts {
		*text = v.UniformText(*text)
	}
}

// showRealPaths translates the texts that reports show. It follows the checks, because a signature must not depend on a real path.
func (w *world) showRealPaths(out *outcome.Outcome) {
	v := w.scenario.View
	if v == nil {
		return
	}
	translate := func(texts ...*string) {
		for _, text := range texts {
			*text = v.RealText(*text)
		}
	}
	for _, c := range out.Checks {
		for i := range c.Findings {
			translate(&c.Findings[i].Message, &c.Findings[i].Headline)
		}
	}
	for i := range out.Warnings {
		translate(&out.Warnings[i].Message)
	}
	if out.History != nil {
		translate(printedTexts(out.History)...)
	}
}

// printedTexts returns what programs have printed. It leaves out declared failures, which a later check would make signatures of.
func printedTexts(log *history.Log) (all []*string) {
	for i := range log.Ops {
		if log.Ops[i].Kind == history.Note {
			all = append(all, &log.Ops[i].Name)
		}
	}
	for _, f := range log.Facts {
		if f.Guest == nil || f.Guest.Failure == nil || f.Guest.Failure.Kind != history.Crashed {
			continue
		}
		x := f.Guest.Failure
		all = append(all, &x.Error, &x.Reason, &x.Message)
		if x.Test != nil {
			all = append(all, &x.Test.Message)
			for i := range x.Test.Report {
				all = append(all, &x.Test.Report[i])
			}
		}
	}
	return all
}
