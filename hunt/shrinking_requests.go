package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// nameRequests returns the plan from which shrinking starts. A drawn plan selects classes of requests by number, and removing one
// fault can renumber them. So the faults that fired get the names of their classes, and the others are dropped.
func (s *shrinking) nameRequests(fails func(*scenarios.Plan) bool) *scenarios.Plan {
	original, out := s.found.Original, s.seen
	if !s.affordable() || !slices.ContainsFunc(original.Faults, func(c fault.Clause) bool { return c.Request != "" }) {
		return original
	}
	if out == nil {
		s.found.Runs++
		out, s.err = s.run(original)
	}
	if s.err != nil || len(out.Faults) < len(original.Faults) { // a worker that crashes leaves no ledger
		return original
	}
	named := *original
	named.Faults = []fault.Clause{}
	for i, c := range original.Faults {
		if c.Request == "" || out.Faults[i].Fired > 0 {
			c.Request = out.Faults[i].Request
			named.Faults = append(named.Faults, c)
		}
	}
	if slices.Equal(named.Faults, original.Faults) || named.Validate() != nil || !fails(&named) {
		return original
	}
	return &named
}

// dropUnfired tries the best plan without the faults that did not fire in its run. A search that has spent its budget of work
// may have left some, and this run nearly always succeeds.
func (s *shrinking) dropUnfired(p *scenarios.Plan, fails func(*scenarios.Plan) bool) *scenarios.Plan {
	if s.best == nil || len(s.best.Faults) < len(p.Faults) || s.found.Runs >= s.Runs || s.affordable() {
		return p
	}
	fired := *p
	fired.Faults = []fault.Clause{}
	for i, c := range p.Faults {
		if s.best.Faults[i].Fired > 0 {
			fired.Faults = append(fired.Faults, c)
		}
	}
	if len(fired.Faults) == len(p.Faults) || fired.Validate() != nil || !fails(&fired) {
		return p
	}
	return &fired
}
