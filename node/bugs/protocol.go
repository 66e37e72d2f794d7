package bugs

// Further bugs of elections and epochs.
const (
	AcceptedEpochUnkept    Bug = "accepted-epoch-unkept"
	DeadLinksKept          Bug = "dead-links-kept"
	EpochAcceptedTwice     Bug = "epoch-accepted-twice"
	EpochBeginsAtCommitted Bug = "epoch-begins-at-committed"
	HistoryNotInView       Bug = "history-not-in-view"
	LaterEpochIgnored      Bug = "later-epoch-ignored"
	LeaderNotAsked         Bug = "leader-not-asked"
	LeadsOnAlone           Bug = "leads-on-alone"
	LedEpochUnkept         Bug = "led-epoch-unkept"
	LongerHistoryIgnored   Bug = "longer-history-ignored"
	NoFinalWait            Bug = "no-final-wait"
	ObserversAccept        Bug = "observers-accept"
	ObserversActivate      Bug = "observers-activate"
	ObserversPromise       Bug = "observers-promise"
	OldRoundCounts         Bug = "old-round-counts"
	OldVotesCount          Bug = "old-votes-count"
	OlderEpochFollowed     Bug = "older-epoch-followed"
	ProposedEpochUnkept    Bug = "proposed-epoch-unkept"
	VoteOrderNotTotal      Bug = "vote-order-not-total"
	VotesForCommitted      Bug = "votes-for-committed"
	WholeVotesCompared     Bug = "whole-votes-compared"
)

// Further bugs of bringing a learner up to date.
const (
	AppliedBeforeQuorum  Bug = "applied-before-quorum"
	CutInMemoryFirst     Bug = "cut-in-memory-first"
	CutUnkept            Bug = "cut-unkept"
	DiffAcrossGap        Bug = "diff-across-gap"
	DiffAcrossState      Bug = "diff-across-state"
	DiffForEmpty         Bug = "diff-for-empty"
	EnteredEpochUnkept   Bug = "entered-epoch-unkept"
	EpochBeforeHistory   Bug = "epoch-before-history"
	EpochEnteredLate     Bug = "epoch-entered-late"
	ForwardedLate        Bug = "forwarded-late"
	HistoryAckedUnsaved  Bug = "history-acked-unsaved"
	HistoryBehindAck     Bug = "history-behind-ack"
	HistoryInMemoryFirst Bug = "history-in-memory-first"
	HistoryLoggedLate    Bug = "history-logged-late"
	NewLeaderOvertakes   Bug = "new-leader-overtakes"
	PartialSyncKept      Bug = "partial-sync-kept"
	ReadOnlyLogs         Bug = "read-only-logs"
	SentIsCommitted      Bug = "sent-is-committed"
	ServesUnapplied      Bug = "serves-unapplied"
	SetAsideUnlogged     Bug = "set-aside-unlogged"
	SnapshotAheadOfState Bug = "snapshot-ahead-of-state"
	StaleSavedLate       Bug = "stale-saved-late"
	StateInstalledAlone  Bug = "state-installed-alone"
	StateShownOlder      Bug = "state-shown-older"
	SyncedNotListed      Bug = "synced-not-listed"
	UpToDateCommitsAll   Bug = "up-to-date-commits-all"
)

// Further bugs of committing, and of disks.
const (
	CacheTrusted         Bug = "cache-trusted"
	CommitsAlone         Bug = "commits-alone"
	CommitsOneAhead      Bug = "commits-one-ahead"
	DirectoryUnsynced    Bug = "directory-unsynced"
	EpochOutlivesHistory Bug = "epoch-outlives-history"
	EpochsUnsynced       Bug = "epochs-unsynced"
	FailedSaveCounts     Bug = "failed-save-counts"
	HalfIsEnough         Bug = "half-is-enough"
	LogUnsynced          Bug = "log-unsynced"
	LogsPurgedByName     Bug = "logs-purged-by-name"
	LogsUnread           Bug = "logs-unread"
	ReplaysUncommitted   Bug = "replays-uncommitted"
	SnapshotInMulti      Bug = "snapshot-in-multi"
	SnapshotUnsynced     Bug = "snapshot-unsynced"
	StartsEmpty          Bug = "starts-empty"
	SyncUnconfirmed      Bug = "sync-unconfirmed"
	WaitsForAll          Bug = "waits-for-all"
)

var ofProtocol = []Info{
	{AcceptedEpochUnkept, "ZOOKEEPER-335", "a server that accepts a leader's epoch does not keep that on its disk, and accepts the same epoch of another leader in its next life", "epoch-quorum", "handovers"},
	{AppliedBeforeQuorum, "ZOOKEEPER-3023", "a learner applies the leader's history when it acknowledges it, not when a quorum has it", "integrity", "handovers"},
	{CacheTrusted, "", "a server that starts counts on what it can read, which may be in the cache of its machine and nowhere else, and does not write it again", "recoverability", "handovers"},
	{CommitsAlone, "", "a leader commits what is on its own disk, whoever else has it", "leader-log-completeness", "handovers"},
	{CommitsOneAhead, "", "a leader commits a proposal when a quorum has the one before it", "leader-log-completeness", "handovers"},
	{CutInMemoryFirst, "ZOOKEEPER-5094", "a learner cuts its log in memory when it is told to, and on its disk only when it has all that comes behind the cut", "", ""},
	{CutUnkept, "", "a learner cuts its log in memory, and never on its disk", "prefix-agreement", "handovers"},
	{DeadLinksKept, "ZOOKEEPER-1748", "a link for votes that leads nowhere any more, and has not ended, is used on", "acked-write-durable", "handovers"},
	{DiffAcrossGap, "ZOOKEEPER-2418", "a learner that is further behind than the leader's list of the last transactions goes is sent that list", "acked-write-durable", "handovers"},
	{DiffAcrossState, "ZOOKEEPER-2099", "a leader that was once sent a state has a hole in its log there, and sends that log to a learner whose own ends in the hole", "legal-messages", "handovers"},
	{DiffForEmpty, "ZOOKEEPER-2846, 4352", "a learner that has nothing is sent the leader's log, though that does not go back to the beginning", "acked-write-durable", "recovery"},
	{DirectoryUnsynced, "", "the directory is not synced when a log file is made: power fails, and its bytes have no name", "acked-write-durable", "handovers"},
	{EnteredEpochUnkept, "ZOOKEEPER-1081, 1082", "a learner does not keep on its disk that it has entered its leader's epoch", "prefix-agreement", "handovers"},
	{EpochAcceptedTwice, "ZOOKEEPER-335", "a server that has accepted an epoch of one leader counts for another leader of the same epoch as well", "epoch-accepted-once", "handovers"},
	{EpochBeforeHistory, "ZOOKEEPER-4643", "a learner enters its leader's epoch on its disk before it logs the history of it", "acked-write-durable", "handovers"},
	{EpochBeginsAtCommitted, "", "a leader's epoch begins from what it knows to be committed, not from the end of its log", "leader-log-completeness", "handovers"},
	{EpochEnteredLate, "ZOOKEEPER-1282", "a learner enters its leader's epoch when it may serve, not when it acknowledges the history", "leader-log-completeness", "handovers"},
	{EpochOutlivesHistory, "", "a server whose log has rotted at its end takes that for a torn tail, and still votes with the epoch that it had entered with all of it", "leader-log-completeness", "damage"},
	{EpochsUnsynced, "", "the directory is not synced when the file of an epoch is replaced", "recoverability", "handovers"},
	{FailedSaveCounts, "ZOOKEEPER-4882", "a server whose disk has failed to write goes on as if it had written", "acked-write-durable", "handovers"},
	{ForwardedLate, "ZOOKEEPER-962", "a learner is sent what is proposed from its acknowledgement of the history on; what is proposed before that comes, and is no part of the history, it never hears of", "legal-messages", "handovers"},
	{HalfIsEnough, "", "half of the voters, rounded down, are a quorum", "leadership", "handovers"},
	{HistoryAckedUnsaved, "ZOOKEEPER-4646", "a learner acknowledges the leader's history when it is handed to the disk, not when the disk has it", "committed-log-durability", "handovers"},
	{HistoryBehindAck, "ZOOKEEPER-4785", "a learner enters its leader's epoch on its disk, and says so, while the history still waits for the logger", "prefix-agreement", "elections"},
	{HistoryInMemoryFirst, "ZOOKEEPER-2355", "a learner takes a history that is being sent for its own as it comes, and logs it at the end: if the end never comes memory is ahead of the disk", "prefix-agreement", "syncs"},
	{HistoryLoggedLate, "ZOOKEEPER-3911", "a learner acknowledges the leader's history, and logs it only when it may serve", "prefix-agreement", "handovers"},
	{HistoryNotInView, "", "a leader prepares the first transactions of its epoch against what is applied, without the history that is not", "O16-semantic-model", "read-only"},
	{LaterEpochIgnored, "", "a leader turns away a learner that has accepted a later epoch, and goes on", "acked-write-durable", "outages"},
	{LeaderNotAsked, "ZOOKEEPER-1514", "a server joins a leader because others follow it, and does not ask whether it leads", "progress-of-quorum", "servers-core"},
	{LeadsOnAlone, "", "a leader that no quorum follows any more goes on leading", "progress-after-heal", "handovers"},
	{LedEpochUnkept, "ZOOKEEPER-335", "a leader does not keep on its disk that it has entered its own epoch", "prefix-agreement", "handovers"},
	{LogUnsynced, "", "a transaction counts as logged when it is written, though it is not synced", "acked-write-durable", "handovers"},
	{LogsPurgedByName, "ZOOKEEPER-3231, 2574", "a log file goes when its name is older than the newest snapshot, though its end may be needed behind that", "recoverability", "handovers"},
	{LogsUnread, "", "a server that has a snapshot starts from that, and does not read the log behind it", "leader-log-completeness", "handovers"},
	{LongerHistoryIgnored, "", "a leader begins its epoch although a server that accepts it has a longer history", "prefix-agreement", "elections"},
	{NewLeaderOvertakes, "ZOOKEEPER-1136", "NEWLEADER overtakes the history that it is to end", "leader-log-completeness", "handovers"},
	{NoFinalWait, "ZOOKEEPER-3109, 975", "an election ends as soon as a quorum agrees, without a moment for a better vote that is on its way", "acked-write-durable", "reconfig"},
	{ObserversAccept, "ZOOKEEPER-2959", "observers count among those who accept an epoch", "epoch-quorum", "observers"},
	{ObserversActivate, "ZOOKEEPER-2959", "observers count among those who have the history of an epoch", "epoch-quorum", "observers"},
	{ObserversPromise, "ZOOKEEPER-2959", "observers count among those who say which epochs they have accepted", "epoch-quorum", "wire-reconfig"},
	{OldRoundCounts, "ZOOKEEPER-1514", "a server takes the lead because others say that they follow it, though they mean an earlier life of it", "", ""},
	{OldVotesCount, "", "the votes of an earlier round count in the next", "", ""},
	{OlderEpochFollowed, "", "a server follows a leader of an older epoch than the one that it has accepted", "epoch-promise", "outages"},
	{PartialSyncKept, "ZOOKEEPER-3642", "a learner goes on with a leader's state that it has in memory only, when the connection ends before the sync does", "prefix-agreement", "syncs"},
	{ProposedEpochUnkept, "ZOOKEEPER-1291", "a leader proposes an epoch that it has not kept on its own disk", "epoch-quorum", "handovers"},
	{ReadOnlyLogs, "ZOOKEEPER-3526", "a read-only server puts the sessions that it makes into the log that it shares with the ensemble, under zxids of its own", "assertion", "read-only"},
	{ReplaysUncommitted, "ZOOKEEPER-1549, 1558, 2832", "a server that starts applies all of its log, committed or not", "integrity", "handovers"},
	{SentIsCommitted, "", "a learner is told that all that it is sent is committed, also what is only proposed", "legal-messages", "handovers"},
	{ServesUnapplied, "ZOOKEEPER-3023", "a learner lets clients in, and tells them the zxid of the epoch, before it has applied the history", "O7-reply-zxid", "syncs"},
	{SetAsideUnlogged, "ZOOKEEPER-1264", "a learner applies what is proposed between NEWLEADER and UPTODATE, and does not log it", "prefix-agreement", "handovers"},
	{SnapshotAheadOfState, "ZOOKEEPER-3104", "a leader's snapshot has the zxid of the end of its log, and not that of the state in it", "legal-messages", "handovers"},
	{SnapshotInMulti, "ZOOKEEPER-3127", "a snapshot begins behind the first operation of a multi, under the zxid of the whole", "prefix-agreement", "recovery"},
	{SnapshotUnsynced, "ZOOKEEPER-2872, 2310", "a snapshot is named before the disk has it", "recoverability", "handovers"},
	{StaleSavedLate, "ZOOKEEPER-4712, 4541", "what a server still had to log when it lost its leader is logged behind what the next one has sent", "progress-after-heal", "syncs"},
	{StartsEmpty, "ZOOKEEPER-2325, 261", "a server that cannot read its disk begins as a new one", "epoch-promise", "reconfig"},
	{StateInstalledAlone, "", "a leader's state is installed, and the history behind it is logged afterwards: between the two the disk has less than it had", "", ""},
	{StateShownOlder, "", "a server that was sent a leader's state tells its clients that it is as old as before", "O7-reply-zxid", "sessions"},
	{SyncUnconfirmed, "ZOOKEEPER-2136", "a leader answers a sync without asking whether it still leads", "O7-sync", "deposed"},
	{SyncedNotListed, "ZOOKEEPER-4925", "what a server was sent to bring it up to date it does not send others when it leads", "assertion", "handovers"},
	{UpToDateCommitsAll, "", "a learner that may serve applies all of its log, though its end may be on no quorum", "integrity", "handovers"},
	{VoteOrderNotTotal, "ZOOKEEPER-1419", "of two votes with one zxid that for the higher id wins, also against a later epoch: each beats the other", "acked-write-durable", "handovers"},
	{VotesForCommitted, "", "a server votes with what it knows to be committed, not with the end of its log", "leader-log-completeness", "handovers"},
	{WaitsForAll, "", "a quorum is all voters: one that stays away keeps the others from working", "progress-of-quorum", "servers-core"},
	{WholeVotesCompared, "ZOOKEEPER-1732, 1805, 1818", "a server joins a leader only if the votes of a quorum are the same in everything, and they never are", "progress-after-heal", "handovers"},
}
