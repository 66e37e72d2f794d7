package fault

// The optional kinds, which no built-in scenario draws. They need guests as clients, and all but those of DNS need the
// built-in ZooKeeper servers. A correct program need not survive the first three, so a test must opt in to them.
const (
	Move     Kind = "move"     // the server dies, and restarts after For at a new address under the same name
	Redeploy Kind = "redeploy" // all servers die, and restart after For with empty disks
	Restore  Kind = "restore"  // all servers die, and restart after For with the disks that they had Extra before At
	Expire   Kind = "expire"   // the leader expires the client's sessions now, whatever their timeout
	DNSFail  Kind = "dnsfail"  // the client's name lookups fail
	DNSSlow  Kind = "dnsslow"  // the client's name lookups take Extra longer
)

// IsOptional reports whether the kind needs guests, or clients of ZooKeeper.
func (k Kind) IsOptional() bool {
	i, _ := Describe(k)
	return i.scope == optional
}

// LosesData reports whether the kind makes the whole ensemble forget committed transactions.
func (k Kind) LosesData() bool { return k == Redeploy || k == Restore }

// OnLookup is a query of a guest to the name server. A DNSFail or a DNSSlow of that guest hits this very query.
const OnLookup = "lookup"

// The events of a guest's connections. ZooKeeper's pings are no requests or replies. Where the protocol is not known,
// each write is a request and each segment that arrives is a reply; OnReplying always counts the writes of servers.
const (
	OnRequest        = "request"
	OnReplying       = "replying"
	OnReply          = "reply"
	OnWatching       = "watching"
	OnAuthenticating = "authenticating"
	OnRewatching     = "rewatching"
)
