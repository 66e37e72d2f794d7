package invariants

import "slices"

// Invariant is one thing that holds at every moment.
type Invariant struct {
	Name    string
	Meaning string // in one sentence; findings quote it
	Source  string // who names it so
}

// The names.
const (
	leadership          = "leadership"
	epochPromise        = "epoch-promise"
	epochAccepted       = "epoch-accepted-once"
	totalOrder          = "total-order"
	localPrimaryOrder   = "local-primary-order"
	integrity           = "integrity"
	treeEquality        = "tree-equality"
	commitOrder         = "commit-order"
	committedDurability = "committed-log-durability"
	leaderCompleteness  = "leader-log-completeness"
	configAgreement     = "config-agreement"
	ephemeralOwner      = "ephemeral-owner"
	ephemeralEnd        = "ephemeral-end"
	sessionOnce         = "session-once"
	epochQuorum         = "epoch-quorum"
	recoverability      = "recoverability"
	legalMessages       = "legal-messages"
)

var all = []Invariant{
	{leadership, "At most one leader is established in an epoch, and no other server commits in it.", "I-1 primary uniqueness; Leadership in the TLA+ specification"},
	{epochPromise, "A server's persisted accepted and current epochs never decrease.", "acceptedEpoch and currentEpoch never decrease"},
	{epochAccepted, "A server accepts an epoch from one leader only.", "O4; A28.6"},
	{totalOrder, "If one server applies t before u, every server that applies u has applied t before it.", "I-3 agreement, I-4 total order, I-6 global primary order"},
	{localPrimaryOrder, "A leader's proposals are applied in order, without gaps.", "I-5 local primary order"},
	{integrity, "A transaction is applied only if a leader committed it, or a quorum adopted it as part of a leader's history.", "I-2 integrity"},
	{treeEquality, "Servers that have applied the same transactions have the same tree, sessions included.", "the digest of ZooKeeper, A22"},
	{commitOrder, "A leader commits the transactions of its epoch in order, without gaps.", "A26"},
	{committedDurability, "A committed transaction is on the disks of a quorum.", "committedLogDurability, Remix"},
	{leaderCompleteness, "An established leader's history contains everything committed in earlier epochs, and the initial histories of their leaders.", "I-7 primary integrity, I-8 initial history integrity; leaderLogCompleteness, Remix"},
	{configAgreement, "A configuration becomes active only when quorums of both the old and the new configuration have it on disk, and is the same on all servers.", "A19, A28.33"},
	{ephemeralOwner, "An ephemeral node is created only while its session is open.", "O9"},
	{ephemeralEnd, "The end of a session leaves none of its ephemeral nodes.", "O9"},
	{sessionOnce, "A session is opened once, and closed at most once.", "O17"},
	{epochQuorum, "An epoch is chosen only after hearing from a quorum, its history is adopted only after a quorum accepted it, and it is served only after a quorum adopted it.", "discovery in Zab, on which I-7 primary integrity rests"},
	{recoverability, "A server restarts from any disk state that a crash can leave.", "O13"},
	{legalMessages, "No server sends another a message that the protocol does not allow at that point.", "I-11 bad state, I-12 bad ack, I-13 bad proposal, I-14 bad commit; O15"},
}

// All returns every invariant.
func All() []Invariant { return slices.Clone(all) }

func find(name string) Invariant {
	i := slices.IndexFunc(all, func(x Invariant) bool { return x.Name == name })
	if i < 0 {
		panic("invariants: none is called " + name)
	}
	return all[i]
}
