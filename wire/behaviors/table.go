package behaviors

import (
	"strconv"
	"time"
)

// Row has the ways in which versions differ. The zero value of a field is what Debian's patched 3.8.0 does.
type Row struct {
	Release string // what the server reports; client libraries choose features by it

	ExistsNeedsRead  bool // exists checks the ACL (ZOOKEEPER-2590)
	EventsIgnoreACL  bool // a client gets events for nodes that it may not read (ZOOKEEPER-4799)
	CheckOnlyInMulti bool // a check outside a multi is an unknown request (ZOOKEEPER-2623)
	WatchesByKind    bool // one path can have several kinds of watch, which are checked and removed by kind
	EventsHaveZxid   bool // an event carries the zxid of its change
	Create2InMulti   bool // create2 in a multi returns a Stat (ZOOKEEPER-4026)
	CatchUpNeedsRead bool // after a reconnect, a client gets no event for a node that it may not read
	ChecksQuotaNodes bool // malformed limits and usages are refused
	SecureMembers    bool // a member's line may name a port for TLS clients
	// AlwaysSendsReadOnly adds the read-only byte to a handshake's reply, also if the request had none (ZOOKEEPER-4814).
	AlwaysSendsReadOnly bool
	// ClosesOnDeleteContainer closes the connection of a client that sends this request of the servers.
	ClosesOnDeleteContainer bool

	// The defaults of three settings. 0 is no limit.
	NeverUsed      time.Duration // after which a container that never had a child is deleted
	MultiReadOps   int           // reads in one multi
	MultiReadBytes int64         // data and names in the results of one multi
}

// Apache380 names Apache's own 3.8.0, because stored plans use "3.8.0" for Debian's.
const Apache380 = "3.8.0-apache"

// Series lists the known releases of each minor version, indexed by patch number.
var Series = map[string][]string{
	"3.8":  {Apache380, "3.8.1", "3.8.2", "3.8.3", "3.8.4", "3.8.5", "3.8.6", "3.8.7", "3.8.8"},
	"3.9":  {"3.9.0", "3.9.1", "3.9.2", "3.9.3", "3.9.4", "3.9.5", "3.9.6", "3.9.7"},
	"3.10": {"3.10.0"},
}

// Of returns the behaviors of a wire.Version, which must be normalized. That type cannot be named here, since wire imports this package.
func Of[Version ~string](v Version) Row {
	if row, ok := rows[string(v)]; ok {
		return row
	}
	return Row{Release: "3.8.0"}
}

var rows = allRows()

func allRows() map[string]Row {
	all := map[string]Row{}
	for patch, name := range Series["3.8"] {
		all[name] = row38(patch)
	}
	for patch, name := range Series["3.9"] {
		all[name] = row39(patch)
	}
	all["3.10.0"] = row310()
	// Plans that name only a minor version were recorded on servers that answered every check.
	all["3.9"], all["3.10"] = answeringChecks(all["3.9.5"]), answeringChecks(all["3.10.0"])
	return all
}

func row38(patch int) Row {
	return Row{
		Release:        "3.8." + strconv.Itoa(patch),
		Create2InMulti: patch >= 2, ExistsNeedsRead: patch >= 4, EventsIgnoreACL: patch < 4, CheckOnlyInMulti: patch >= 5,
	}.withAccessChecks(patch >= 7).withLimits(patch >= 8)
}

func row39(patch int) Row {
	return Row{
		Release:       "3.9." + strconv.Itoa(patch),
		WatchesByKind: true, EventsHaveZxid: true, Create2InMulti: true,
		ExistsNeedsRead: patch >= 2, EventsIgnoreACL: patch < 2, CheckOnlyInMulti: patch >= 3, AlwaysSendsReadOnly: patch < 3,
	}.withAccessChecks(patch >= 6).withLimits(patch >= 7)
}

func row310() Row {
	return Row{
		Release:         "3.10.0",
		ExistsNeedsRead: true, WatchesByKind: true, EventsHaveZxid: true, Create2InMulti: true, CheckOnlyInMulti: true,
		SecureMembers: true, NeverUsed: 5 * time.Minute,
	}.withAccessChecks(true).withLimits(true)
}

// withAccessChecks sets two changes that each series got in one release.
func (r Row) withAccessChecks(has bool) Row {
	r.CatchUpNeedsRead, r.ClosesOnDeleteContainer = has, has
	return r
}

// withLimits sets the changes of the release after that.
func (r Row) withLimits(has bool) Row {
	if has {
		r.ChecksQuotaNodes, r.MultiReadOps, r.MultiReadBytes = true, 1000, 64<<20
	}
	return r
}

func answeringChecks(r Row) Row {
	r.CheckOnlyInMulti = false
	return r
}
