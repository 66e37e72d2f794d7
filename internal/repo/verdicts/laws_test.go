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
	code         int
	hasExitCodes bool // otherwise only 0 has a meaning
	output       string
	truth        truth
}

type result int

const (
	pass result = iota // these three are the exit codes of the command
	finding
	noVerdict
	unexplained
)

// result goes by the words of a failure, as the user of a test framework must.
func (h hunt) result() result {
	switch {
	case h.code == 0:
		return pass
	case h.says(`\[(bug|misuse|limitation)\]`):
		return finding
	case h.says(`(?i)no verdict`):
		return noVerdict
	}
	return unexplained
}

type law string

const (
	noFalseFinding law = "a correct program has no finding"
	goodTestsCount law = "a test that looks at what it declares has a verdict"
	threeResults   law = "a test that fails has a finding or says no verdict, and its exit code agrees"
	nothingUnsaid  law = "a test without a finding quotes each failure, or names its excuse"
	mistakesFail   law = "nothing excuses a programming error"
	safetyFails    law = "only a loss of data excuses a violation of safety"
	misdeedsFail   law = "a misdeed is a finding, unless it may be harmless or follow from a fault"
	noSilence      law = "nothing stops in silence"
)

// brokenLaw returns "" if the verdict is right. A finding outranks no verdict, so that must keep the laws of a pass too.
func (h hunt) brokenLaw() law {
	guilty := slices.ContainsFunc(h.Misdeeds, func(m Misdeed) bool { return h.truth.has(m.Kind.Began()) && !h.accepts(m.Kind) })
	switch r := h.result(); {
	case r == unexplained, h.hasExitCodes && h.code != int(r):
		return threeResults
	case r == finding && !guilty:
		return noFalseFinding
	case r == finding:
		return ""
	case r == noVerdict && !guilty && !h.mayHaveMissed():
		return goodTestsCount
	}
	for _, m := range h.Misdeeds {
		if broken := h.brokenWithoutFinding(m.Kind); broken != "" {
			return broken
		}
	}
	return ""
}

// nothingToCheck is how a hunt says that the faults of its only seed have left that.
const nothingToCheck = `1 run proves nothing`

// mayHaveMissed reports whether a hunt of one seed has rightly no verdict. A puppet that ends early may do so before the faults
// are over, and only then is its condition judged. If one has given up meanwhile, the hunt names that end instead.
func (h hunt) mayHaveMissed() bool {
	endedUnjudged := h.says(`did not run on after the faults`) || h.truth.has(GaveUp) && h.says(`tested nothing; .* ended while it was false`)
	return h.says(nothingToCheck) || h.Ending == Early && h.Condition && endedUnjudged
}

// doubts are the kinds of notes about a failure that may only follow from a long outage, or from the end of a run.
const doubts = `gave-up|failure-in-doubt`

func (h hunt) brokenWithoutFinding(k Kind) law {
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
	case excused && h.mayBeHarmless(k), quoted && h.says(doubts):
		return ""
	}
	return misdeedsFail
}

// brokenBySilence allows a program to give up where the manual does: in a long outage, or at a fault after the usual duration.
func (h hunt) brokenBySilence(k Kind) law {
	hasGivenUp := k == Quits && h.says(`(gave|giving) up .* before it was told to stop`)
	if !h.truth.isCertain(k) || hasGivenUp || traces[k].rules != "" && h.lists("excused", k) {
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
		code   int
		output string
		broken law
	}{
		"a pass":               {},
		"a finding":            {done: Crash, code: 1, output: "rule process-crash [bug]"},
		"a doubt":              {done: Assertion, output: "gave-up: the total is wrong"},
		"a proof":              {done: Condition, output: "Excused: eventually"},
		"nothing to check":     {code: 2, output: "no verdict: " + nothingToCheck},
		"a false finding":      {code: 1, output: "rule S2-no-early-end [bug]", broken: noFalseFinding},
		"a needless refusal":   {code: 2, output: "no verdict: lock-unshared", broken: goodTestsCount},
		"a hidden finding":     {done: Crash, code: 2, output: "no verdict: lock-unshared", broken: nothingUnsaid},
		"a fourth result":      {done: Crash, code: 1, output: "no run has tested anything", broken: threeResults},
		"a wrong code":         {done: Crash, code: 2, output: "rule process-crash [bug]", broken: threeResults},
		"silence":              {done: Condition, output: "Checked: eventually", broken: nothingUnsaid},
		"another failure":      {done: Assertion, output: "gave-up: test-failed: no server", broken: nothingUnsaid},
		"a doubted mistake":    {done: Mistake, output: "gave-up: nil map", broken: mistakesFail},
		"a doubted overlap":    {done: TwoHolders, output: "gave-up: ME-belief", broken: safetyFails},
		"a mere note":          {done: Thread, output: "optional-rule: the audit has failed", broken: misdeedsFail},
		"a proof that is none": {done: Assertion, output: "Excused: test-failed", broken: misdeedsFail},
		"a silence":            {done: NeverReturns, output: "Excused: 3 failed calls", broken: noSilence},
		"an excused stall":     {done: Ghost, output: "Excused: 1 violation of view-converges"},
		"one silent run":       {done: FallsSilent},
	} {
		h := hunt{code: c.code, hasExitCodes: true, output: c.output}
		if c.done != "" {
			h.Misdeeds, h.truth = []Misdeed{{Kind: c.done}}, truth{c.done.Began(), c.done.Done()}
		}
		assert.Equal(t, c.broken, h.brokenLaw(), name)
	}
}

func TestAnUnjudgedConditionNeedsAPuppetThatHasEnded(t *testing.T) {
	h := hunt{code: 2, output: `no verdict: eventually "done": tested nothing; 1 program ended while it was false`}
	h.Ending, h.Condition = Early, true
	assert.Equal(t, goodTestsCount, h.brokenLaw(), "no puppet has given up")
	h.truth = truth{GaveUp}
	assert.Empty(t, h.brokenLaw())
	h.Ending = Closes
	assert.Equal(t, goodTestsCount, h.brokenLaw(), "the others run on")
}
