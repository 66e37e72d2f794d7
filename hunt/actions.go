package hunt

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/scenarios"
)

// warnOfFailedActions names each action that was performed and never succeeded. Faults make any command fail now and then,
// but one that always does is probably misspelled, and tests nothing.
func (s *Summary) warnOfFailedActions(all []*scenarios.Scenario) {
	const enough = 3
	for _, scenario := range all {
		if scenario.System == nil {
			continue
		}
		for _, a := range scenario.System.Actions {
			if t := s.Faults[string(a.Kind())]; t.Fired >= enough && t.Mattered == 0 {
				s.warn(scenario.Name, history.Warning{
					Kind: warnings.CommandAlwaysFails, Subject: a.Name, Message: fmt.Sprintf("the action %s ran %d times, and never exited with 0", a.Name, t.Fired),
					Remedy: "read what it prints with zoobreak run --output",
				})
			}
		}
	}
}
