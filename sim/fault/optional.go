package fault

import "slices"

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

var optional = []Info{
	{Move, "opt-in: the server is killed, and restarts later at a new address under the same name", AServer | Group | Ensemble, Time},
	{Redeploy, "opt-in: all servers are killed, and restart later with empty disks", Ensemble, Time},
	{Restore, "opt-in: all servers are killed, and restart later from an old backup", Ensemble, Time | Delay},
	{Expire, "for guests: the leader expires the client's sessions at once, as when an operator closes them", AClient, 0},
	{DNSFail, "for guests: the client's DNS lookups fail with a temporary error", AClient, Time},
	{DNSSlow, "for guests: the client's DNS lookups take longer", AClient, Time | Delay},
	{Hold, "a ZooKeeper request waits until a conflicting request of another client has passed", AClient, Time},
	{QuietEnd, "for guests: a hold during which the other clients are stopped, so that none wakes the held one", AClient, Time},
	{SlowThread, "opt-in: one thread of a guest is late by some milliseconds, while its others run", AServer | AClient | Own, Delay},
	{LostReply, "opt-in: in an existing test, a write to ZooKeeper takes effect and its reply is lost", AClient, 0},
	{Stop, "for guests: a client is caught at a step of its requests, while sessions end or processes restart", AClient, Time},
	{Graceful, "a real process gets its stop signal, is killed after its grace period if need be, and starts again", AServer | AClient | Own, 0},
	{Upgrade, "a graceful restart after which the role's own version runs", AServer | AClient | Own, 0},
	{Rollback, "a graceful restart after which the role's previous version runs", AServer | AClient | Own, 0},
}

// Optional lists the kinds that need guests, or clients of ZooKeeper. Kinds leaves them out, so that a menu made from it keeps its seeds.
func Optional() []Info { return optional }

// IsOptional reports whether the kind is one of Optional.
func (k Kind) IsOptional() bool {
	return slices.ContainsFunc(optional, func(i Info) bool { return i.Kind == k })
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
