package hunt

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// sampleAccepted keeps an accepted bug, unless it is accepted by the name of its defect.
func (h *hunt) sampleAccepted(f Found) {
	patterns := h.acceptedIn(f.Scenario.Name)
	i := slices.IndexFunc(patterns, func(p string) bool { return verdict.Pattern(p).Selects(f.Finding) })
	if i < 0 || f.Finding.Class != outcome.Bug || slices.Contains(patterns, f.Finding.Defect) || h.Shard.Of > 0 {
		return
	}
	pattern, alike := patterns[i], 0
	for _, known := range h.accepted[pattern] {
		if known.Finding.Defect == f.Finding.Defect {
			alike++
		}
	}
	if f.Finding.Defect != "" && alike == 0 || h.mayHaveVariants(f) && alike < f.allowance().accepted {
		h.accepted[pattern] = append(h.accepted[pattern], f)
	}
}

// warnOfAcceptedVariants is for a hunt that passes.
func (h *hunt) warnOfAcceptedVariants() {
	for _, pattern := range h.Accept {
		samples := h.accepted[pattern]
		if len(samples) < 2 {
			continue
		}
		h.beginStep(fmt.Sprintf("checking whether the acceptance of %q covers several bugs", pattern))
		if causes := h.causesOf(samples); len(causes) > 1 {
			h.summary.warn(samples[0].Scenario.Name, history.Warning{
				Kind: warnings.BugAccepted, Subject: pattern,
				Message: fmt.Sprintf("the acceptance of %q covers %d variants, which may be different bugs: %s", pattern, len(causes), strings.Join(causes, "; ")),
				Remedy:  "hunt once without it and with keep-going, and look at each variant",
			})
		}
	}
}

// causesOf describes the different defects and places of some failures.
func (h *hunt) causesOf(samples []Found) (causes []string) {
	var distinct []Found
	places := []place{{}}
	for _, f := range samples {
		if f.Finding.Defect != "" {
			causes = append(causes, fmt.Sprintf("seed %v is %s", f.Seed, f.Finding.Defect))
		} else if len(distinct) == maxVariants {
			continue
		} else if at := h.locate(&f); !slices.Contains(places, at) {
			places, distinct = append(places, at), append(distinct, f)
		}
	}
	places = places[:1]
	for _, f := range distinct {
		at := placeOf(f)
		if len(distinct) > 1 && !f.profile().Costly {
			at = h.placeIfShrunk(f)
		}
		if !slices.Contains(places, at) {
			places, causes = append(places, at), append(causes, fmt.Sprintf("seed %v points at %s", f.Seed, at.calls))
		}
	}
	return causes
}

// placeIfShrunk leaves out the faults that only distract. One mistake then has fewer places.
func (h *hunt) placeIfShrunk(f Found) place {
	t := Triager{runner: h.variants.runner, Runs: h.Shrink, Replays: 1, first: f.Outcome, clues: f.clues, budget: effort.After(1, effort.Of(f.Outcome))}
	defer h.runner.Forget(trial.Shrink)
	shrunk, err := t.shrinkAndConfirm(f.of, f.Plan, f.Finding.Signature)
	if err != nil || shrunk.Reproduced == 0 {
		return place{}
	}
	return placeOf(shrunk)
}
