package bugs

// Four pull requests to apache/zookeeper were to mend how a learner takes over a history, and model
// checking refuted each (Ouyang and others, EuroSys 2025). None of them has a switch in the
// server: it is the bugs together that it leaves there, or brings in.
const (
	RefutedFix1848 Bug = "refuted-fix-1848"
	RefutedFix1930 Bug = "refuted-fix-1930"
	RefutedFix1993 Bug = "refuted-fix-1993"
	RefutedFix2111 Bug = "refuted-fix-2111"
)

// Switches returns what is switched on for a bug: itself, unless it is a refuted fix. Of those the first breaks
// the invariant that the paper names; the second is taken from what the pull request says it does, and leaves alone.
func (b Bug) Switches() []Bug {
	switch b {
	case RefutedFix1848: // I-8
		return []Bug{EpochBeforeHistory, AppliedBeforeQuorum}
	case RefutedFix1930: // I-12
		return []Bug{AcksBeforeHistory, HistoryAckedUnsaved}
	case RefutedFix1993: // I-11
		return []Bug{ServesUnapplied, EpochBeforeHistory}
	case RefutedFix2111: // I-11
		return []Bug{ServesUnapplied, ProposalsDropped}
	}
	return []Bug{b}
}

var ofFixes = []Info{
	{RefutedFix1848, "ZOOKEEPER-3023", "as in pull request 1848, a learner logs and applies the history before acknowledging it, but still persists the epoch first", "integrity", "servers"},
	{RefutedFix1930, "ZOOKEEPER-4394", "as in pull request 1930, a learner keeps uncommitted proposals, but its logger still races with the acknowledgement of NEWLEADER", "epoch-quorum", "servers"},
	{RefutedFix1993, "ZOOKEEPER-4646", "as in pull request 1993, a learner acknowledges the history after syncing it, but still persists the epoch first and serves before applying it", "O7-reply-zxid", "syncs"},
	{RefutedFix2111, "ZOOKEEPER-4785", "as in pull request 2111, a learner logs the history before the epoch, but still drops uncommitted proposals and serves before applying it", "legal-messages", "reconfig"},
}
