package scenarios_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// oracles says which rules are an oracle of the bug zoo: what has to hold, whoever serves.
var oracles = map[string][]string{
	"O1 committed durability": {"acked-write-durable", "leader-log-completeness"},
	"O2 prefix consistency":   {"prefix-agreement", "total-order"},
	"O3 replica equality":     {"tree-equality"},
	"O4 epoch uniqueness":     {"leadership", "epoch-accepted-once"},
	"O9 ephemeral contract":   {"ephemeral-owner", "ephemeral-end", "O9-ephemeral-contract"},
	"O10 watch contract":      {"O10-watch-contract"},
	"O13 recoverability":      {"recoverability"},
	"O15 code assertions":     {"legal-messages", "assertion"},
	"O16 semantic model":      {"O16-semantic-model"},
	"O17 session life":        {"O17-session-life", "O17-session-ends"},
}

// firstWave is the bugs of ZooKeeper that the checkers had to find first, and which oracle what they
// break belongs to.
var firstWave = map[bugs.Bug]string{
	bugs.AcksBeforeHistory:    "O15 code assertions",
	bugs.CheckWrites:          "O15 code assertions",
	bugs.ChildWatchByData:     "O10 watch contract",
	bugs.ClosingWrites:        "O9 ephemeral contract",
	bugs.CounterRunsIntoEpoch: "O4 epoch uniqueness",
	bugs.DiffInsteadOfTrunc:   "O2 prefix consistency",
	bugs.EpochProposedAgain:   "O4 epoch uniqueness",
	bugs.EpochWrittenInPlace:  "O13 recoverability",
	bugs.EventsForEverybody:   "O10 watch contract",
	bugs.FailedMultiCounts:    "O16 semantic model",
	bugs.FirstEpochAckCounts:  "O1 committed durability",
	bugs.InformsDiscarded:     "O3 replica equality",
	bugs.LeadsBeforeAcks:      "O1 committed durability",
	bugs.LogsBehindCut:        "O13 recoverability",
	bugs.OneModeForBoth:       "O10 watch contract",
	bugs.ProposalsDropped:     "O15 code assertions",
	bugs.ReadsShowCommitted:   "O10 watch contract",
	bugs.SessionsUntracked:    "O17 session life",
	bugs.TailForgotten:        "O2 prefix consistency",
	bugs.TruncatesOneOff:      "O13 recoverability",
}

// The rule that names a bug (TestEveryBugIsCaughtByTheRuleThatNamesIt) is its oracle. One bug is
// named earlier, at a first step that does no harm yet; a plan of its own shows the harm.
func TestTheFirstWaveIsCaughtByItsOracles(t *testing.T) {
	require.Len(t, firstWave, 20)
	for _, i := range bugs.All() {
		oracle, first := firstWave[i.Bug]
		if !first || i.Bug == bugs.FirstEpochAckCounts {
			continue
		}
		require.Contains(t, oracles[oracle], i.Breaks, i.Bug)
	}
}

// A leader that begins its epoch with its own acceptance loses what clients were promised.
//
//  1. Server 3 is away. Server 2 is elected, and begins epoch 2; power fails at server 1 before it has
//     accepted that. The same again: server 2 is in epoch 3, and server 1 in epoch 1.
//  2. Server 3 is back, leads server 1 in epoch 2, and acknowledges writes.
//  3. Server 2 has waited for followers in vain, and looks again: its epoch beats theirs, and it has
//     none of the writes.
func TestAnEpochThatNobodyAcceptedLosesWrites(t *testing.T) {
	p := stored(t, "oracles/first-epoch-ack-counts.json")
	rules := func() (rules []string) {
		for _, f := range mustRun(t, library.Handovers(), p, scenarios.Options{}).Findings() {
			rules = append(rules, f.Rule)
		}
		return rules
	}
	require.Subset(t, rules(), oracles[firstWave[bugs.FirstEpochAckCounts]])
	p.Bugs = nil
	require.Empty(t, rules())
}

// A leader that proposes an epoch again needs a learner that accepts it again, or nothing comes of
// it. The plan shows the leader's mistake: with that of the learner alone nothing is wrong.
func TestAnEpochIsAcceptedTwiceBecauseItIsProposedAgain(t *testing.T) {
	p := stored(t, "bugs/epoch-proposed-again.json")
	p.Bugs = []string{string(bugs.EpochAcceptedTwice)}
	require.Empty(t, mustRun(t, library.Handovers(), p, scenarios.Options{}).Findings())
}
