package behaviors

import "time"

// Row has the ways in which versions differ. The zero value of a field is what 3.8.0 does.
type Row struct {
	Release string // what the server reports; client libraries choose features by it

	ExistsNeedsRead  bool // exists checks the ACL
	WatchesByKind    bool // one path can have several kinds of watch, which are checked and removed by kind
	EventsHaveZxid   bool // an event carries the zxid of its change
	Create2InMulti   bool // create2 in a multi returns a Stat
	CatchUpNeedsRead bool // after a reconnect, a client gets no event for a node that it may not read
	ChecksQuotaNodes bool // malformed limits and usages are refused
	SecureMembers    bool // a member's line may name a port for TLS clients
	// ClosesOnDeleteContainer closes the connection of a client that sends this request of the servers.
	ClosesOnDeleteContainer bool

	// The defaults of three settings. 0 is no limit.
	NeverUsed      time.Duration // after which a container that never had a child is deleted
	MultiReadOps   int           // reads in one multi
	MultiReadBytes int64         // data and names in the results of one multi
}

var (
	row38 = Row{Release: "3.8.0"}
	row39 = Row{
		Release:         "3.9.5",
		ExistsNeedsRead: true, WatchesByKind: true, EventsHaveZxid: true, Create2InMulti: true,
	}
	row310 = Row{
		Release:         "3.10.0",
		ExistsNeedsRead: true, WatchesByKind: true, EventsHaveZxid: true, Create2InMulti: true,
		CatchUpNeedsRead: true, ChecksQuotaNodes: true, SecureMembers: true, ClosesOnDeleteContainer: true,
		NeverUsed: 5 * time.Minute, MultiReadOps: 1000, MultiReadBytes: 64 << 20,
	}
)

// Of returns the behaviors of a wire.Version, which must be normalized. That type cannot be named here, since wire imports this package.
func Of[Version ~string](v Version) Row {
	switch v {
	case "3.9":
		return row39
	case "3.10":
		return row310
	}
	return row38
}
