package main

import (
	"cmp"
	"os"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/reports"
)

// zoobreak returns a command for the user to paste, in the directory where this one was typed.
func zoobreak(args ...string) cmdline.Command { return self.Program().With(args...) }

// inTier keeps a command in the tier of the run that it repeats: a plan from one tier may pass in the other. A run
// without guests has the tier "exact", and needs no flag.
func inTier(c cmdline.Command, ran string) cmdline.Command {
	if t := tier(ran); t == tierA || t == tierB {
		return c.With("--tier", ran)
	}
	return c
}

// replayOf returns the command that replays a finding's directory, a plan's file or a zb1: line.
func replayOf(path, ran string) cmdline.Command {
	return inTier(zoobreak("replay", cmdline.Path(path)), ran)
}

// seeAlso is how errors of the library packages introduce a command. They cannot know how the user starts zoobreak.
const seeAlso = "see: zoobreak "

// withProgramName makes the command in such an error one that the user can paste.
func withProgramName(message string) string {
	if before, after, found := strings.Cut(message, seeAlso); found {
		return before + "see: " + string(self.Program()) + " " + after
	}
	return message
}

// The labels of the further commands in a report.
const toStop, toKeep = "To stop there", "To keep"

// addCommands gives the report of a finding the commands that work for its kind. Path names the finding or its plan.
func addCommands(f *reports.Finding, path string) {
	if f.Command != "" && len(f.Arguments) == 0 { // a test's, or that of a program from an earlier release
		return
	}
	path, tier := cmdline.Path(path), f.Outcome.Tier
	f.Command = replayOf(path, tier).With(f.Arguments...).String()
	f.Analyse = inTier(zoobreak("analyse", path), tier).With(f.Arguments...).String()
	if at := contradictionAt(*f); at > 0 {
		f.MoreCommands = append(f.MoreCommands, reports.Detail{Label: toStop, Text: zoobreak("replay", path, "--at", at.String()).With(f.Arguments...).String()})
	}
	if slices.Contains(f.Arguments, "--") {
		f.MoreCommands = append(f.MoreCommands, reports.Detail{Label: toKeep, Text: keepCommand(path).With(f.Arguments...).String()})
	}
}

// keepCommand returns the command that adds the plan of a finding to the user's folder of plans.
func keepCommand(path string) cmdline.Command {
	return zoobreak("plans", cmdline.Path(cmp.Or(os.Getenv(plansEnv), defaultPlans)), "--add", cmdline.Path(path))
}

// contradictionAt returns the time of the last contradicting step of real processes, or 0.
func contradictionAt(f reports.Finding) (at clock.Instant) {
	if f.Outcome.Tier != processTier {
		return 0
	}
	for _, s := range reports.Story(f) {
		if s.Contradiction {
			at = s.At
		}
	}
	return at
}

// reportOf returns the report of a finding for the terminal. Path names the finding or its plan.
func reportOf(found hunt.Found, path string) reports.Finding {
	found.Arguments = argumentsOf(found)
	f := found.Report("")
	addCommands(&f, path)
	f.Dir, f.Files = path, outputFiles(path)
	return f
}

// argumentsOf returns what ends a command that repeats the plan of a finding.
func argumentsOf(f hunt.Found) []string {
	return withPrograms(cmdline.Command{}, f.Scenario, f.Outcome).Args
}
