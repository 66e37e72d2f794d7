package bugs

// The bugs of what clients are answered, and told of changes.
const (
	ACLsForEverybody    Bug = "acls-for-everybody"
	AddWatchHasNoBody   Bug = "add-watch-has-no-body"
	ComparesWithApplied Bug = "compares-with-applied"
	DataChangesChildren Bug = "data-changes-children"
	DeletionsKeepPzxid  Bug = "deletions-keep-pzxid"
	DeletionsToldTwice  Bug = "deletions-told-twice"
	EventsBehindReplies Bug = "events-behind-replies"
	FailedMultiTells    Bug = "failed-multi-tells"
	MultiInParts        Bug = "multi-in-parts"
	NewContainersGo     Bug = "new-containers-go"
	NewerClientsLetIn   Bug = "newer-clients-let-in"
	QuotaAsApplied      Bug = "quota-as-applied"
	ReadOnlyForAll      Bug = "read-only-for-all"
	ReadsOvertakeWrites Bug = "reads-overtake-writes"
	ReapsWhatFollowed   Bug = "reaps-what-followed"
	RearmsBlindly       Bug = "rearms-blindly"
	SequenceByChildren  Bug = "sequence-by-children"
	SyncsAskNobody      Bug = "syncs-ask-nobody"
	SyncsNotWoken       Bug = "syncs-not-woken"
	SyncsOvertaken      Bug = "syncs-overtaken"
	WatchesInOnePacket  Bug = "watches-in-one-packet"
	WatchesStay         Bug = "watches-stay"
)

// The bugs of when sessions end, and of who speaks for them.
const (
	AttachesTooEarly        Bug = "attaches-too-early"
	ClosingGoesOn           Bug = "closing-goes-on"
	EndedGoOn               Bug = "ended-go-on"
	EndsAsApplied           Bug = "ends-as-applied"
	ExpiredBeginsAnew       Bug = "expired-begins-anew"
	IDsLoseServer           Bug = "ids-lose-server"
	LeaderLetsRunOut        Bug = "leader-lets-run-out"
	LocalOutlivesPart       Bug = "local-outlives-part"
	LocalSessionsOwn        Bug = "local-sessions-own"
	LostLearnerEndsSessions Bug = "lost-learner-ends-sessions"
	MovedIsAnswered         Bug = "moved-is-answered"
	MovedSessionWrites      Bug = "moved-session-writes"
	OnlyWritesKeepAlive     Bug = "only-writes-keep-alive"
	OwnerStays              Bug = "owner-stays"
	PasswordsUnchecked      Bug = "passwords-unchecked"
	ReattachesUnasked       Bug = "reattaches-unasked"
	TimeoutsCutShort        Bug = "timeouts-cut-short"
)

// The bugs of who may change the members, and when.
const (
	AnybodyReconfigures Bug = "anybody-reconfigures"
	ConfigInForceEarly  Bug = "config-in-force-early"
	JoinsUnsynced       Bug = "joins-unsynced"
	LeadersConfigShown  Bug = "leaders-config-shown"
	LeavesAndLeads      Bug = "leaves-and-leads"
	ReconfigsAnyVersion Bug = "reconfigs-any-version"
	ReconfigsOverlap    Bug = "reconfigs-overlap"
)

var ofService = []Info{
	{ACLsForEverybody, "ZOOKEEPER-1392", "a node's ACL is shown to whoever asks, with the hashes of passwords in it", "O16-semantic-model", "wire-calm"},
	{AddWatchHasNoBody, "ClickHouse#98499", "an addWatch is answered without the body of four bytes that its answer has", "O16-semantic-model", "wire-calm"},
	{ComparesWithApplied, "", "a setData is held against the version that is applied, not against that which is proposed: of two that are on their way, and ask for the same version, both succeed", "O16-semantic-model", "wire-calm"},
	{DataChangesChildren, "ClickHouse#28190", "who watches the children of a node is told when the data of one changes", "O10-watch-contract", "wire-calm"},
	{DeletionsKeepPzxid, "", "a node does not note when it loses a child: a client that was elsewhere meanwhile is not told", "O16-semantic-model", "wire-calm"},
	{DeletionsToldTwice, "", "who watches a node and its children is told twice that the node is gone", "O10-watch-contract", "wire-calm"},
	{EventsBehindReplies, "", "a client is told of a change behind the reply that shows it", "O10-watch-contract", "wire-calm"},
	{FailedMultiTells, "ClickHouse#79247", "those who watch are told of what a multi was to change, though it has failed", "O10-watch-contract", "wire-calm"},
	{MultiInParts, "", "what a multi has done before an operation fails stays done", "O12-multi-atomic", "wire-calm"},
	{NewContainersGo, "", "a container that has had no child yet is deleted as one that has lost them all", "O16-semantic-model", "wire-calm"},
	{NewerClientsLetIn, "", "a server lets a client in that has seen more than it has: it sees time go back", "O7-session-monotonic", "wire"},
	{QuotaAsApplied, "ZOOKEEPER-4219", "where quotas are enforced a multi cannot write a node that it creates", "O16-semantic-model", "quotas"},
	{ReadOnlyForAll, "", "a server without a leader also lets clients in that have not said that reading will do", "O7-read-only", "wire"},
	{ReadsOvertakeWrites, "ZOOKEEPER-1863", "a read is answered before the write that its client has sent in front of it", "O6-reply-order", "wire-calm"},
	{ReapsWhatFollowed, "", "a container that has to go is looked at when it is found, and not when its turn comes: what has taken its place by then goes", "O16-semantic-model", "wire"},
	{RearmsBlindly, "", "setWatches arms the watches of a client that was elsewhere, and does not say what has changed since", "O10-watch-contract", "wire-calm"},
	{SequenceByChildren, "", "the number of a sequential node is how many others there are, and not how many there were: it is given again", "O16-semantic-model", "wire-calm"},
	{SyncsAskNobody, "", "a server answers a sync from what it has, and asks no leader", "O7-sync", "wire"},
	{SyncsNotWoken, "ZOOKEEPER-4537", "a sync that waits for something to be applied is not answered then, but when its client asks for something else", "", ""},
	{SyncsOvertaken, "", "a write is answered before the sync that its client has sent in front of it has been", "O7-session-monotonic", "wire"},
	{WatchesInOnePacket, "ZOOKEEPER-706", "a client sets all its watches again in one packet, which is too long for the next server, and for each one after that", "program-stuck", "watches"},
	{WatchesStay, "ClickHouse#93213", "the watches of a connection stay when it has ended, and use up memory", "assertion", "wire-reconfig"},
	{AttachesTooEarly, "ZOOKEEPER-2926", "a client is told that it may go on with a session which is proposed, and not committed: the next leader may never have heard of it", "", ""},
	{ClosingGoesOn, "ZOOKEEPER-1496", "a client may go on with a session that the leader has begun to end", "O17-session-life", "wire"},
	{EndedGoOn, "", "a server applies the end of a session, and goes on answering its client", "O17-session-life", "wire"},
	{EndsAsApplied, "", "the end of a session deletes the nodes that are applied, and not those that are proposed", "assertion", "wire-calm"},
	{ExpiredBeginsAnew, "ClickHouse#116690", "a client that comes back when its session has ended is given another one, as if nothing had happened", "O17-session-life", "wire"},
	{IDsLoseServer, "ZOOKEEPER-1622", "from April 2022 on the ids of sessions do not say which server has made them: two servers make the same, and ephemeral nodes pass for others", "O9-ephemeral-contract", "wire-calm"},
	{LeaderLetsRunOut, "", "a new leader gives nobody time to come back: sessions run out at once", "O17-session-life", "wire"},
	{LocalOutlivesPart, "", "a session that its server alone knows goes on when that server has another part in the ensemble", "O17-own-session", "wire"},
	{LocalSessionsOwn, "", "a session that one server alone knows may own ephemeral nodes, which nobody deletes when it ends", "ephemeral-owner", "wire"},
	{LostLearnerEndsSessions, "", "a leader that has lost a learner lets the sessions there run out, though the learner goes on answering them for a while", "", ""},
	{MovedIsAnswered, "ZOOKEEPER-907", "a client whose session has moved is told so in a reply, and its connection stays", "O17-session-owner", "wire-reconfig"},
	{MovedSessionWrites, "ZOOKEEPER-417", "what a client has sent to a server that it has left is carried out when it comes, behind what it has sent since", "O17-session-owner", "wire"},
	{OnlyWritesKeepAlive, "ClickHouse#111102", "a follower does not tell the leader whom it has heard: a session that only reads there runs out", "O17-session-life", "wire-calm"},
	{OwnerStays, "ZOOKEEPER-710, 2886", "a session that has moved stays with the server that it has left: nothing that it writes is carried out any more", "O17-session-owner", "wire"},
	{PasswordsUnchecked, "", "whoever knows the id of a session may go on with it, without its password", "O17-session-owner", "sessions"},
	{ReattachesUnasked, "", "a follower lets a client go on with a session that it knows, and does not ask the leader", "O17-session-owner", "wire"},
	{TimeoutsCutShort, "", "the timeout of a session is rounded down to the tick before its end, not up to the next", "O17-session-life", "wire"},
	{AnybodyReconfigures, "ZOOKEEPER-2014", "whoever asks may change the members", "O16-semantic-model", "wire-reconfig"},
	{ConfigInForceEarly, "ZOOKEEPER-2212", "new members are in force at a server as soon as it has logged them, and not when a quorum has", "config-agreement", "wire-reconfig"},
	{JoinsUnsynced, "", "a leader proposes a change of the members before a quorum of the new ones is in sync", "", ""},
	{LeadersConfigShown, "ZOOKEEPER-2819", "a server that is sent a leader's state shows the members that the leader was started with, and not its own", "O16-semantic-model", "rolling-restart"},
	{LeavesAndLeads, "", "a leader goes on leading when the members have changed, and it is none of them", "progress-after-heal", "reconfig"},
	{ReconfigsAnyVersion, "", "a change of the members is made that was asked for of other members than there are", "O16-semantic-model", "wire-reconfig"},
	{ReconfigsOverlap, "", "a leader proposes a change of the members while another is on its way", "config-agreement", "wire-reconfig"},
}
