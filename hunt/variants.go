package hunt

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// A signature names a symptom, which different mistakes can share. Its variants are the failures whose reports point at different
// places. One mistake can have several, and two can share one, so variants are only listed, and cannot be accepted.

// maxVariants is the most that a signature has, the first finding included.
const maxVariants = 4

// variantRuns limits the shrinking of a sample, which often leads back to a known place. A test's own limit replaces it.
const variantRuns = 30

// isOwnBug is false after a lost reply, whose signature names the place already.
func isOwnBug(f outcome.Finding) bool {
	return f.Class == outcome.Bug && f.Defect == "" && !needsWatchdog(f) && f.Rule != lostreply.Rule
}

// mayHaveVariants is false in a shard, whose findings must not depend on which seeds it has.
func (h *hunt) mayHaveVariants(f Found) bool {
	return isOwnBug(f.Finding) && f.Plan != nil && f.of.Guests && h.Shard.Of == 0 && h.Wanted == "" && h.unexpected(f)
}

// place is the call nearest to a violation. The zero value is unknown.
type place struct {
	sign  int    // the kind of lead
	calls string // a function and two callers
}

func placeOf(f Found) (p place) {
	const depth = 3
	report := reports.Finding{Outcome: f.Outcome, Record: reports.Record{Finding: f.Finding}}
	calls := report.NearestCall()
	if leads, _ := report.Leads(); len(leads) > 0 {
		p.sign, calls = leads[0].Sign, leads[0].Calls
	}
	var functions []string
	for _, call := range calls[:min(len(calls), depth)] {
		functions = append(functions, call.Function)
	}
	p.calls = strings.Join(functions, " < ")
	return p
}

// AreAlike reports whether two findings have one signature and one defect, and are not known to be different variants.
func AreAlike(a, b Found) bool {
	if keyOf(a.Finding) != keyOf(b.Finding) {
		return false
	}
	if !isOwnBug(a.Finding) {
		return true
	}
	x, y := placeOf(a), placeOf(b)
	return x == y || x == place{} || y == place{}
}

// locate replays a sample with call sites. The place is unknown if that does not show its finding.
func (h *hunt) locate(f *Found) place {
	out, err := h.variants.replay(*f, true)
	if err != nil {
		return place{}
	}
	finding, _ := out.Find(f.Finding.Signature)
	if keyOf(finding) != keyOf(f.Finding) {
		return place{}
	}
	f.Outcome, f.Finding = out, finding
	return placeOf(*f)
}

// shrinkSample is triage with a budget of its own. If most seeds fail, so do most candidates, whatever the sample's own cause.
// They must then keep what tells it from the variants that are shown.
func (h *hunt) shrinkSample(s sample, shown []traits) (Found, error) {
	if h.ShrinkByCost {
		s.Found.Budget = effort.After(1, effort.Of(s.Outcome))
	}
	return h.triage(s.Found, func(t *Triager) {
		t.runner = h.variants.runner
		if h.ShrinkByCost {
			t.Runs = min(t.Runs, variantRuns)
		}
		if 2*h.summary.Failing[s.Finding.Signature] > h.summary.Runs && s.differs(shown) {
			t.unlike = shown
		}
	})
}

// variantsOf returns the samples of a triaged finding that have other places, each shrunk and confirmed.
func (h *hunt) variantsOf(first Found) (variants []Found, err error) {
	if !h.KeepGoing || h.stuck() || !h.mayHaveVariants(first) || placeOf(first) == (place{}) {
		return nil, nil
	}
	shown, v := []traits{traitsOf(first.Outcome, first.Finding)}, h.variants
	v.listed = append(v.listed, shown[0])
	samples := v.take(keyOf(first.Finding))
	for range first.allowance().shrinks {
		i := mostNovel(samples, slices.Concat(v.listed, v.tried))
		if i < 0 || len(shown) == maxVariants {
			break
		}
		f, err := h.shrinkSample(samples[i], shown)
		if err != nil {
			return variants, err
		}
		t := traitsOf(f.Outcome, f.Finding)
		v.tried = append(v.tried, samples[i].traits, t)
		if f.Reproduced > 0 && t.beyond(v.listed).place != (place{}) {
			f.Notes = append(slices.Clip(f.Notes), fmt.Sprintf("Variant %d of this signature: it points at %s, so it may be another bug.", len(variants)+2, t.place.calls))
			shown, v.listed, variants = append(shown, t), append(v.listed, t), append(variants, f)
		}
	}
	return variants, nil
}

// tell completes a triaged finding, announces it, and adds it to those that the hunt returns.
func (h *hunt) tell(f Found) error {
	for _, earlier := range h.told {
		if earlier.Finding.Signature == f.Finding.Signature {
			f.Variant++
		}
	}
	h.told = append(h.told, f)
	h.summary.Mismatches += f.Mismatches
	if h.Listen.Finding == nil {
		return nil
	}
	return h.Listen.Finding(f)
}

// tellVariants looks for those of each finding that has been told, and tells them.
func (h *hunt) tellVariants(firsts []Found) error {
	for _, f := range firsts {
		variants, err := h.variantsOf(f)
		for _, v := range variants {
			if err := h.tell(v); err != nil {
				return err
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// variantID is the ID of a signature's first finding, or of a later one.
func variantID(signature string, variant int) string {
	if variant == 0 {
		return idOf(signature)
	}
	return idOf(fmt.Sprint(signature, variant))
}
