package neighbors

import "fmt"

// Evidence is what the neighbors of a passing plan have shown.
type Evidence struct {
	Family Family `json:"family,omitempty"` // that was measured when the plan was kept
	Before Rate   `json:"before,omitzero"`  // of that family
	Now    Rate   `json:"now,omitzero"`
	Others Rate   `json:"others,omitzero"` // of all other families

	Passed        int  `json:"passed"` // of all runs, those that could have shown the failure
	OtherFindings int  `json:"other_findings,omitempty"`
	Weak          bool `json:"weak,omitempty"` // none has failed, but that shows little
}

func (e *Evidence) add(f Family, result Result) {
	rate := &e.Others
	if f == e.Family {
		rate = &e.Now
	}
	rate.add(result)
	switch result {
	case Passed:
		e.Passed++
	case OtherFinding:
		e.OtherFindings++
	}
}

// Recurs reports whether a neighbor has shown the failure.
func (e *Evidence) Recurs() bool { return e.Now.Failed+e.Others.Failed > 0 }

// fewestPasses is how many neighbors must pass in place of a plan that tests nothing itself.
const fewestPasses = 3

// Decides reports whether enough neighbors have passed to stand in for such a plan.
func (e *Evidence) Decides() bool { return e.Passed >= fewestPasses }

// Obscured reports whether more neighbors have failed in other ways than have passed.
func (e *Evidence) Obscured() bool { return e.OtherFindings > e.Passed }

// weakness says why it shows little that no neighbor has failed, or is empty.
func (e *Evidence) weakness() string {
	switch {
	case e.Before.Runs == 0:
		return "their rate before is unknown"
	case e.Now.Runs < e.Before.needed():
		return "their rate before is too low"
	case 2*e.Passed < e.Before.needed() || !e.Decides():
		return "too few of them tested anything"
	}
	return ""
}

func (e *Evidence) String() string {
	text := fmt.Sprintf("its neighbors failed %v now", e.Others)
	if e.Before.Runs > 0 {
		text = fmt.Sprintf("its neighbors failed %v before, and %v now", e.Before, e.Now)
	}
	if e.Before.Runs > 0 && e.Others.Runs > 0 {
		text += fmt.Sprintf(" (other families: %v)", e.Others)
	}
	if e.Recurs() {
		return text
	}
	if untested := e.Now.Runs + e.Others.Runs - e.Passed - e.OtherFindings; untested > 0 {
		text += fmt.Sprintf("; %d of these %d runs tested nothing", untested, e.Now.Runs+e.Others.Runs)
	}
	if e.OtherFindings > 0 {
		text += fmt.Sprintf("; %d had other findings, so hunt again", e.OtherFindings)
	}
	if e.Weak {
		text += "; this shows little, because " + e.weakness()
	}
	return text
}
