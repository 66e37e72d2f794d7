package reports

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// Caveats are the limits of the run, beside those that its notes name.
func (f Finding) Caveats() (all []string) {
	if !f.Outcome.Exact {
		all = append(all, "The run is not deterministic: it includes code outside the simulator's control, so a replay may differ.")
	}
	if f.Outcome.Tier == "A" {
		all = append(all, "The stock Go runtime cannot pause a client: a partition delays its traffic and counter accesses, but its timers keep running.")
	}
	for _, c := range f.Checks() {
		if c.Verdict == outcome.Unknown || c.Verdict == outcome.Vacuous && f.violatesNothing() {
			all = append(all, fmt.Sprintf("The checker %s has no verdict: %s.", name(c.Name), c.Reason))
		}
	}
	for _, c := range f.Outcome.Faults {
		if c.Fired == 0 && f.violatesNothing() {
			all = append(all, fmt.Sprintf("A fault of the kind %s never fired, so it was not tested.", name(c.Kind)))
		}
	}
	return all
}

// Checks returns the results of the checkers. A run of a user's programs leaves out those of ZooKeeper's own servers, unless they fail.
func (f Finding) Checks() []outcome.Check {
	hasPrograms := f.Outcome.Tier != "" && f.Outcome.Tier != "exact"
	return slices.DeleteFunc(slices.Clone(f.Outcome.Checks), func(c outcome.Check) bool {
		return hasPrograms && IsServerCheck(c.Name) && len(c.Findings) == 0
	})
}

// IsServerCheck reports whether a checker is about ZooKeeper's servers, and so says nothing about their clients.
func IsServerCheck(checker string) bool { return slices.Contains(serverChecks, checker) }

// WhereToRun says so for a command that names files of the user's. It is empty for one that works anywhere.
func (f Finding) WhereToRun() string {
	if len(f.Commands) == 0 && f.Package == "" {
		return ""
	}
	return "Run the command in the directory in which the test ran."
}
