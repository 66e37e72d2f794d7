package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// maxResources bounds the definitions, since a program may have any number of resources.
const maxResources = 4

var classes = map[outcome.Class]string{
	outcome.Bug:        "The system breaks a rule that the test checks. Its code or its configuration can prevent that.",
	outcome.Limitation: "The failure is inherent in the design, as when a paused holder loses its lock. The program must allow for it.",
	outcome.Misuse:     "The program relies on something that is not guaranteed.",
}

var tiers = map[string]Detail{
	"A": {"stock Go runtime", "The seed did not schedule goroutines, so a replay may differ."},
	"B": {"patched Go runtime", "The seed also scheduled the goroutines of Go programs."},
}

// Terms defines the words of zoobreak that the report uses, for a reader who has only the report.
func (f Finding) Terms() []Detail {
	var all []Detail
	if meaning := classes[f.Finding.Class]; meaning != "" {
		all = append(all, Detail{string(f.Finding.Class), meaning})
	}
	if runtime, known := tiers[f.Outcome.Tier]; known {
		all = append(all, runtime)
	}
	all = append(all, resources(f.Outcome.History)...)
	return append(all,
		Detail{"plan", "The whole input of a run: operations, faults, and a timing seed (noise). Its client 1 is client A, and so on. Shrinking removes what the failure does not need."},
		Detail{"digest", "A hash of all events of a run. Equal digests mean identical runs."},
		Detail{"probe", "A client that no fault targets. It tests whether the service recovers."},
	)
}

// resources defines the names of the resources in a history, which a timeline shows without introduction.
func resources(log *history.Log) (all []Detail) {
	if log == nil {
		return nil
	}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.EffectRead && op.Kind != history.EffectWrite {
			continue
		}
		d := Detail{counterName(op.Name), "A resource outside the service, such as a counter that a lock protects. It does not check fencing tokens."}
		if op.Fenced {
			d.Text = "A resource outside the service that rejects a fencing token older than one it has seen."
		}
		if len(all) < maxResources && !slices.Contains(all, d) {
			all = append(all, d)
		}
	}
	return all
}

func counterName(resource string) string { return held.CounterName(name(resource)) }
