package main

import (
	"fmt"
	"strconv"
)

// mostSetbacks is how many failed seeds that do not count make a bug a miss. Each costs two reports, and a user would stop sooner.
const mostSetbacks = 4

// runner is a test on one release.
type runner interface {
	run(name, option string) (result, error)
}

// score is what some seeds have shown of a bug.
type score struct {
	seed      int  // that found it, or 0
	shown     bool // its report has the function that upstream fixed
	unrelated int  // seeds that failed with another symptom
	unfixed   int  // seeds with the symptom, whose plan the fixed release did not pass
}

// search hunts until a seed shows the symptom and the fixed release passes its plan.
func (b *bug) search(affected, fixed runner, first, last int) (s score, err error) {
	for seed := first; seed <= last && s.unrelated+s.unfixed < mostSetbacks; seed++ {
		end := last
		if b.Warning { // it neither stops a hunt nor saves a plan
			end = seed
		}
		seeds := fmt.Sprintf("seeds=%d..%d", seed, end)
		r, err := affected.run("from-seed-"+strconv.Itoa(seed), seeds)
		if err != nil || r.passed && !b.Warning {
			return s, err
		}
		seed = max(seed, r.seed)
		if !b.hasSymptom(r) {
			if !r.passed {
				s.unrelated++
			}
			continue
		}
		same := "plan=" + r.plan
		if r.passed {
			same = seeds
		}
		control, err := fixed.run("seed-"+strconv.Itoa(seed), same)
		if err != nil {
			return s, err
		}
		if stillWarns := b.Warning && b.hasSymptom(control); control.passed && !stillWarns {
			s.seed, s.shown = seed, b.Function.isNamedIn(r.text)
			return s, nil
		}
		s.unfixed++
	}
	return s, nil
}

// hasSymptom looks only at the finding that leads the report.
func (b *bug) hasSymptom(r result) bool {
	if b.Warning {
		return b.Symptom.MatchString(r.text)
	}
	return b.Symptom.MatchString(r.signature + "\n" + r.message)
}

func (s score) String() string {
	text := "missed"
	if s.seed > 0 {
		text = fmt.Sprintf("seed %d", s.seed)
	}
	if s.shown {
		text += ", with the function"
	}
	if s.unrelated > 0 {
		text += fmt.Sprintf("; seeds with another symptom: %d", s.unrelated)
	}
	if s.unfixed > 0 {
		text += fmt.Sprintf("; plans that the fixed release does not pass: %d", s.unfixed)
	}
	return text
}
