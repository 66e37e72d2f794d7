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
	{RefutedFix1848, "ZOOKEEPER-3023", "as pull request 1848 leaves it, a learner logs and applies the history before it acknowledges it, and still enters the epoch first", "integrity", "servers"},
	{RefutedFix1930, "ZOOKEEPER-4394", "as pull request 1930 leaves it, a learner keeps the proposals that are not committed, and still lets its logger race with its acknowledgement of the history", "epoch-quorum", "servers"},
	{RefutedFix1993, "ZOOKEEPER-4646", "as pull request 1993 leaves it, a learner acknowledges the history when its disk has it, and still enters the epoch first, and serves before it has applied it", "O7-reply-zxid", "syncs"},
	{RefutedFix2111, "ZOOKEEPER-4785", "as pull request 2111 leaves it, a learner logs the history before it enters the epoch, and still drops what is not committed, and serves before it has applied it", "legal-messages", "reconfig"},
}
