package planner

import "github.com/zoobreak/zoobreak/scenarios/faults/patterns"

// guardKills decides whether a try keeps the kills that its test has not asked for, and returns its outline then. If that is not
// known yet, it returns the next observing run that it needs. All seeds go by the quiet restart of seed 1, so a seed has the same
// runs in any hunt.
func (p *Planner) guardKills(t *Try, o Outline) (_ Outline, missing *Try) {
	if !o.HasUnaskedKills || t.OfRoot {
		return o, nil
	}
	quiet := RootOf(1, false)
	calm, known := p.observed[quiet.Run]
	if !known {
		return o, &quiet
	}
	quiet.Pattern, quiet.Aim = patterns.QuietRestart, &patterns.Observation{Lives: calm.Lives}
	restarted, known := p.observed[quiet.Run]
	switch {
	case !known && calm.Complete && p.outline(quiet).Exists:
		return o, &quiet
	case restarted.CannotStartTwice:
		t.WithoutKills = true
		return p.outline(*t), nil
	}
	return o, nil
}
