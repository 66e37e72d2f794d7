//go:build linux && (amd64 || arm64)

package verdicts

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// trace is how a misdeed shows in the output, as regular expressions.
type trace struct{ quote, rules string }

const failureRules = `test-failed|process-crash|process-fail|guest-panic`

var traces = map[Kind]trace{
	Assertion:  {`the total is wrong`, failureRules},
	Crash:      {`the books do not balance`, failureRules},
	Mistake:    {`nil map|KeyError|NullPointerException`, failureRules},
	Declared:   {`the receipt is wrong`, failureRules},
	Thread:     {`the audit has failed`, failureRules + `|background-crash`},
	Task:       {`the refresh has died`, `background-crash`},
	Abort:      {`signal 6|exit code 134|before the test has ended`, failureRules},
	Invariant:  {`the forbidden node exists`, `always|allowed`},
	TwoHolders: {`/fallback|ME-belief`, `ME-belief|one-holder|overlaps? of lock holders`},
	Hang:       {`process-hang|program-stuck|has not returned|is still running|is blocked`, `process-hang|program-stuck`},
	Condition:  {`eventually: done|"done" (is|does|was)`, `eventually`},

	// A pass counts failed attempts among its excuses anyway, so no excuse speaks for most silences.
	LoopEnds:     {},
	NeverReturns: {},
	Quits:        {},
	FallsSilent:  {},
	Starves:      {rules: `lock-granted|stalls?,`},
	Ghost:        {rules: `view-converges|false declarations?,`},
}

// hunt is what a user has seen of a test, and what has really happened in it.
type hunt struct {
	program
	passed bool
	output string
	truth  truth
}

type law string

const (
	noFalseFinding   law = "a correct program passes"
	nothingUnsaid    law = "a pass quotes each failure, or names its excuse"
	mistakesFail     law = "nothing excuses a programming error"
	safetyFails      law = "only a loss of data excuses a violation of safety"
	strictNeedsProof law = "under strict, only a harmless misdeed passes"
	failuresSayWhy   law = "a test that fails has a finding"
	noSilence        law = "at level 2, nothing stops in silence"
)

// brokenLaw returns "" if the verdict is right.
func (h hunt) brokenLaw() law {
	if !h.passed {
		return h.brokenByFailure()
	}
	for _, m := range h.Misdeeds {
		if broken := h.brokenByPass(m.Kind); broken != "" {
			return broken
		}
	}
	return ""
}

func (h hunt) brokenByFailure() law {
	guilty := slices.ContainsFunc(h.Misdeeds, func(m Misdeed) bool { return h.truth.has(m.Kind.Began()) && !h.accepts(m.Kind) })
	switch {
	case !guilty && h.says(`1 run proves nothing`): // the faults of a single seed can leave nothing to check
		return ""
	case guilty && h.says(`a control run.* broke`): // no plan replays that run, so it gives a warning
		return ""
	case !h.says(`\[(bug|misuse|limitation)\]`):
		return failuresSayWhy
	case guilty, h.strict == 1 && h.truth.has(GaveUp) && h.says(`strict \(gave-up\)`):
		return ""
	case h.strict == 2 && h.truth.has(GaveUp): // that is a silence too
		return ""
	}
	return noFalseFinding
}

func (h hunt) brokenByPass(k Kind) law {
	if slices.Contains(Silences, k) {
		return h.brokenBySilence(k)
	}
	quoted, excused := h.says(traces[k].quote), h.lists("excused", k)
	switch {
	case !h.truth.has(k.Done()), h.accepts(k) && h.lists("accept", k):
		return ""
	case !quoted && !excused:
		return nothingUnsaid
	case k == Mistake:
		return mistakesFail
	case k == Invariant, k == TwoHolders && !h.Has("data-loss"):
		return safetyFails
	case h.strict == 1 && h.says(`a control run.* broke`): // level 1 gains no cases, and earlier releases made no such run
		return ""
	case h.strict > 0 && !(excused && h.mayBeHarmless(k)):
		return strictNeedsProof
	}
	return ""
}

func (h hunt) brokenBySilence(k Kind) law {
	if !h.truth.isCertain(k) || traces[k].rules != "" && h.lists("excused", k) {
		return ""
	}
	return noSilence
}

// mayBeHarmless reports whether a correct program could leave the same history. It may wait for a client that is gone,
// and the servers may forget who holds a lock.
func (h hunt) mayBeHarmless(k Kind) bool {
	lacksCoordinator := h.Work == Admitted && h.says(`stopped-early`)
	return lacksCoordinator || k == Hang || k == Condition || k == TwoHolders && h.Has("data-loss")
}

func (h hunt) accepts(k Kind) bool { return k == Invariant && h.AcceptsInvariant }

func (h hunt) says(pattern string) bool { return regexp.MustCompile(pattern).MatchString(h.output) }

// lists reports whether a line has both the word and a rule that the misdeed breaks.
func (h hunt) lists(word string, k Kind) bool {
	rules := regexp.MustCompile(traces[k].rules)
	return slices.ContainsFunc(strings.Split(h.output, "\n"), func(line string) bool {
		return strings.Contains(strings.ToLower(line), word) && rules.MatchString(line)
	})
}

func TestEachLawTellsWrongVerdictsFromRightOnes(t *testing.T) {
	for name, c := range map[string]struct {
		done   Kind
		passed bool
		strict int
		output string
		broken law
	}{
		"a pass":               {passed: true},
		"a finding":            {done: Crash, output: "rule process-crash [bug]"},
		"a doubt":              {done: Assertion, passed: true, output: "warning: the total is wrong"},
		"a proof":              {done: Condition, passed: true, strict: 1, output: "Excused: eventually"},
		"a false finding":      {output: "rule S2-no-early-end [bug]", broken: noFalseFinding},
		"no verdict":           {done: Crash, output: "no run has tested anything", broken: failuresSayWhy},
		"silence":              {done: Condition, passed: true, output: "Checked: eventually", broken: nothingUnsaid},
		"another failure":      {done: Assertion, passed: true, output: "warning: test-failed: no server", broken: nothingUnsaid},
		"a doubted mistake":    {done: Mistake, passed: true, output: "warning: nil map", broken: mistakesFail},
		"a doubted overlap":    {done: TwoHolders, passed: true, output: "warning: ME-belief", broken: safetyFails},
		"a strict doubt":       {done: Assertion, passed: true, strict: 1, output: "warning: the total is wrong", broken: strictNeedsProof},
		"a proof that is none": {done: Assertion, passed: true, strict: 1, output: "Excused: test-failed", broken: strictNeedsProof},
		"a silence":            {done: NeverReturns, passed: true, strict: 2, output: "Excused: 3 failed calls", broken: noSilence},
		"an excused stall":     {done: Ghost, passed: true, strict: 2, output: "Excused: 1 violation of view-converges"},
		"one silent run":       {done: FallsSilent, passed: true, strict: 2},
	} {
		h := hunt{program: program{strict: c.strict}, passed: c.passed, output: c.output}
		if c.done != "" {
			h.Misdeeds, h.truth = []Misdeed{{Kind: c.done}}, truth{c.done.Began(), c.done.Done()}
		}
		assert.Equal(t, c.broken, h.brokenLaw(), name)
	}
}
