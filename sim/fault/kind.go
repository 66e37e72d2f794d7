package fault

import "slices"

// Kind says what goes wrong.
type Kind string

// The kinds.
const (
	Kill      Kind = "kill"      // the process dies; its machine closes its connections; it restarts after For
	Restart   Kind = "restart"   // the process dies, and its next life begins at the same instant
	PowerLoss Kind = "powerloss" // the machine loses power, and with it unsynced data; it restarts after For
	Pause     Kind = "pause"     // the process stands still; what is due meanwhile happens late, in order
	Isolate   Kind = "isolate"   // nothing gets from or to the hosts; among each other they talk
	Cut       Kind = "cut"       // nothing gets between the client and the servers, or over the link
	OneWay    Kind = "oneway"    // what the host sends does not arrive; what is sent to it does
	Halves    Kind = "halve"     // the servers fall into two groups, each client going with one
	Bridge    Kind = "bridge"    // two groups that have one server in common
	Ring      Kind = "ring"      // each server hears a majority, and no two the same one
	Scatter   Kind = "scatter"   // any two hosts are cut apart with chance one in three, any direction
	SlowLink  Kind = "slowlink"  // what is sent takes Extra longer
	Throttle  Kind = "throttle"  // what is sent shares a Bandwidth
	Refuse    Kind = "refuse"    // the host refuses whoever dials it
	HalfOpen  Kind = "halfopen"  // connections cease, and nobody is told
	Reset     Kind = "reset"     // connections break, with what is in flight; with For, the accepting end learns it that much later, or when it writes
	SlowDisk  Kind = "slowdisk"  // each sync takes Extra longer
	SlowCPU   Kind = "slowcpu"   // each event takes Extra to handle, one after the other

	ClockRate   Kind = "clockrate"   // both clocks run at Percent of true time
	ClockFreeze Kind = "clockfreeze" // both clocks stand still, and then go on from there
	ClockStep   Kind = "clockstep"   // the calendar is wrong by Shift, and is slewed back
	ClockJump   Kind = "clockjump"   // the calendar jumps by Shift, and stays there
	Stall       Kind = "stall"       // one Stage of a server is not scheduled

	FailSync  Kind = "failsync"  // each sync fails
	FailWrite Kind = "failwrite" // each write fails
	Fill      Kind = "fill"      // the disk is full
	Wipe      Kind = "wipe"      // the process dies, and restarts after For with an empty disk
	Rot       Kind = "rot"       // the process dies, and restarts after For with synced bytes that changed
)

// Info describes a kind. A new built-in kind is a row in the table, and one in package sim's that
// says what to do; a program adds one of its own with sim.Register.
type Info struct {
	Kind    Kind
	Summary string
	Can     Targets // who it can happen to
	Takes   Params  // what a clause of it says besides who and when

	scope scope
}

// scope says in which worlds a kind can happen.
type scope uint8

const (
	general  scope = iota // in any, so a fault set can have it
	optional              // only with guests, or clients of ZooKeeper; patterns draw it
)

// Targets is a set of those that something can happen to.
type Targets uint8

// The targets.
const (
	AServer  Targets = 1 << iota // server 1, leader, follower
	Group                        // minority, majority
	Ensemble                     // servers: all at once
	AClient                      // client 1
	ALink                        // link server 1 - client 1
	Own                          // of clients, only those that are processes of ours; guests in tier B at most
)

// Params is a set of what a clause can say besides who and when.
type Params uint8

// The parameters.
const (
	Time      Params = 1 << iota // for 2s; a kind without it happens at one instant
	Delay                        // by 50ms
	Shift                        // by 2s, or by -2s
	Percent                      // to 150%
	Bandwidth                    // to 2000B/s
	OneStage                     // stage commit
)

var kinds = []Info{
	{Kill, "the process is killed and restarts later; written data survives", AServer | Group | Ensemble | AClient | Own, Time, general},
	{Restart, "the process is killed and restarts at once; written data survives", AServer | Group | Ensemble | AClient | Own, 0, general},
	{PowerLoss, "the machine loses power and unsynced data, and restarts later; its peers are not notified", AServer | Group | Ensemble | AClient | Own, Time, general},
	{Pause, "the process is paused; events that are due meanwhile are delivered in order when it resumes", AServer | Group | Ensemble | AClient | Own, Time, general},
	{Isolate, "the host is partitioned from all others; data sent meanwhile arrives late", AServer | Group | AClient, Time, general},
	{Cut, "a client is partitioned from the servers but reaches everything else; or one link is partitioned", AClient | ALink, Time, general},
	{OneWay, "a one-way partition: the host receives, but what it sends is delayed", AServer | AClient, Time, general},
	{Halves, "the servers are partitioned into two halves; each client joins one half", Ensemble, Time, general},
	{Bridge, "the servers are partitioned into two groups that share one server", Ensemble, Time, general},
	{Ring, "each server reaches a majority, and no two reach the same majority", Ensemble, Time, general},
	{Scatter, "each direction between any two hosts is partitioned with probability 1/3", Ensemble, Time, general},
	{SlowLink, "the host or link has higher latency", AServer | AClient | ALink, Time | Delay, general},
	{Throttle, "the host or link has limited bandwidth in each direction", AServer | AClient | ALink, Time | Bandwidth, general},
	{Refuse, "the host refuses new connections; existing ones continue", AServer | Group | Ensemble, Time, general},
	{HalfOpen, "the connections of the host or link become half-open; a sender notices only by a timeout", AServer | Group | AClient | ALink, 0, general},
	{Reset, "the connections of the host or link are reset, and data in flight is lost; with a time, the end that accepted learns it only then, or when it writes", AServer | Group | AClient | ALink, 0, general},
	{SlowDisk, "each sync of the host's disk takes longer", AServer | Group | Ensemble, Time | Delay, general},
	{SlowCPU, "each event takes longer to handle and later ones queue, as on one busy core", AServer | Group | Ensemble | AClient | Own, Time | Delay, general},
	{ClockRate, "the host's wall and monotonic clocks run fast or slow, and so do its timeouts", AServer | Group | Ensemble | AClient | Own, Time | Percent, general},
	{ClockFreeze, "the host's wall and monotonic clocks stop and later resume, so timers fire late", AServer | Group | Ensemble | AClient | Own, Time, general},
	{ClockStep, "the host's wall clock steps and is then slewed back; timeouts are not affected", AServer | Group | Ensemble | AClient | Own, Time | Shift, general},
	{ClockJump, "the host's wall clock is set to another time permanently; timeouts are not affected", AServer | Group | Ensemble | AClient | Own, Shift, general},
	{Stall, "one stage of a server is not scheduled for a while", AServer | Group | Ensemble, Time | OneStage, general},
	{FailSync, "every disk sync fails, and its data may or may not be durable; a process that exits because of it is restarted afterwards", AServer | Group | Ensemble, Time, general},
	{FailWrite, "every disk write fails, and may be partly applied; a process that exits because of it is restarted afterwards", AServer | Group | Ensemble, Time, general},
	{Fill, "the disk is full; a process that exits because of it is restarted afterwards", AServer | Group | Ensemble, Time, general},
	{Wipe, "the process dies, its disk is replaced by an empty one, and it restarts after a while", AServer | Group | Ensemble, Time, general},
	{Rot, "the process dies, synced bytes of its disk change, and it restarts after a while", AServer | Group | Ensemble, Time, general},
	{Move, "opt-in: the server is killed, and restarts later at a new address under the same name", AServer | Group | Ensemble, Time, optional},
	{Redeploy, "opt-in: all servers are killed, and restart later with empty disks", Ensemble, Time, optional},
	{Restore, "opt-in: all servers are killed, and restart later from an old backup", Ensemble, Time | Delay, optional},
	{Expire, "for guests: the leader expires the client's sessions at once, as when an operator closes them", AClient, 0, optional},
	{DNSFail, "for guests: the client's DNS lookups fail with a temporary error", AClient, Time, optional},
	{DNSSlow, "for guests: the client's DNS lookups take longer", AClient, Time | Delay, optional},
	{Hold, "a ZooKeeper request waits until a conflicting request of another client has passed", AClient, Time, optional},
	{QuietEnd, "for guests: a hold during which the other clients are stopped, so that none wakes the held one", AClient, Time, optional},
	{SlowThread, "opt-in: one thread of a guest is late by some milliseconds, while its others run", AServer | AClient | Own, Delay, optional},
	{LostReply, "opt-in: in an existing test, a write to ZooKeeper takes effect and its reply is lost", AClient, 0, optional},
	{Stop, "for guests: a client is caught at a step of its requests, while sessions end or processes restart", AClient, Time, optional},
	{Graceful, "a real process gets its stop signal, is killed after its grace period if need be, and starts again", AServer | AClient | Own, 0, optional},
	{Upgrade, "a graceful restart after which the role's own version runs", AServer | AClient | Own, 0, optional},
	{Rollback, "a graceful restart after which the role's previous version runs", AServer | AClient | Own, 0, optional},
}

// Damages reports whether the kind takes from servers what they had made durable. That
// happens only within the budget, unless a plan goes beyond it.
func (k Kind) Damages() bool {
	return slices.ContainsFunc(k.Like(), func(k Kind) bool { return k == Wipe || k == Rot })
}

// Kinds lists the built-in kinds.
func Kinds() []Info { return kinds }

// General lists the built-in kinds that a fault set can have: those that are not optional.
func General() []Info {
	return slices.DeleteFunc(slices.Clone(kinds), func(i Info) bool { return i.scope == optional })
}

// Describe returns what is known of a kind.
func Describe(k Kind) (Info, bool) {
	for _, i := range kinds {
		if i.Kind == k {
			return i, true
		}
	}
	c, ok := custom(k)
	return c.Info, ok
}
