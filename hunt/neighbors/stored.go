package neighbors

import (
	"fmt"
	"math"

	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Stored is what a saved plan keeps about its neighbors.
type Stored struct {
	Family Family `json:"family,omitempty"` // that failed most surely; empty if nothing was measured
	Rate   Rate   `json:"rate,omitzero"`
	// Limits are for the command line, which cannot read the scenario of a Go test.
	Limits   Limits          `json:"limits,omitzero"`
	Original *scenarios.Plan `json:"original,omitempty"` // the plan before shrinking
}

// Measured reports whether there is a rate. The receiver may be nil.
func (s *Stored) Measured() bool { return s != nil && s.Rate.Runs > 0 }

// Unshrunk returns the Original, or nil if the receiver is nil.
func (s *Stored) Unshrunk() *scenarios.Plan {
	if s == nil {
		return nil
	}
	return s.Original
}

// String describes a measurement.
func (s *Stored) String() string {
	return fmt.Sprintf("its neighbors fail %v (family: %s)", s.Rate, s.Family)
}

// Validate names the field that is wrong, if one is. The receiver may be nil. An unknown family counts as unmeasured.
func (s *Stored) Validate() error {
	switch {
	case s == nil:
	case s.Rate.Failed < 0 || s.Rate.Failed > s.Rate.Runs:
		return fmt.Errorf("rate: failed is %d; it must be 0 to runs, which is %d", s.Rate.Failed, s.Rate.Runs)
	case s.Original != nil && s.Original.Validate() != nil:
		return fmt.Errorf("original: %w", s.Original.Validate())
	}
	return nil
}

// Rate is how many neighbors showed the failure.
type Rate struct {
	Failed int `json:"failed"`
	Runs   int `json:"runs"`
}

func (r Rate) String() string { return fmt.Sprintf("%d of %d", r.Failed, r.Runs) }

func (r *Rate) add(result Result) {
	r.Runs++
	if result == Failed {
		r.Failed++
	}
}

// expected is the chance that the next neighbor fails, by Laplace's rule of succession.
func (r Rate) expected() float64 { return float64(r.Failed+1) / float64(r.Runs+2) }

// atLeast is the low end of the rate's 95 % interval.
func (r Rate) atLeast() float64 {
	if r.Failed == 0 {
		return 0
	}
	low, _ := reports.Share{Shown: r.Failed, Of: r.Runs}.Interval()
	return low
}

// missChance is how often a failure may escape if its rate has not changed. An edit can lower the rate, so this is no
// confidence level, and is never printed.
const missChance = 0.025

// needed returns after how many passes a failure of this rate is probably gone. It assumes the low end of the rate's interval.
func (r Rate) needed() int {
	if r.Failed == 0 {
		return math.MaxInt32
	}
	return int(min(math.Ceil(math.Log(missChance)/math.Log1p(-r.atLeast())), math.MaxInt32))
}
