package wire

import (
	"fmt"
	"regexp"
	"time"
)

// Version selects which ZooKeeper release a server behaves like. The zero value is 3.8.0.
type Version string

// The supported versions. Behaviors says how they differ.
const (
	Version38  Version = "3.8.0"
	Version39  Version = "3.9"
	Version310 Version = "3.10"
)

// Behaviors are the ways in which versions differ. The zero value of a field is what 3.8.0 does.
type Behaviors struct {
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
	behaviors38 = Behaviors{Release: "3.8.0"}
	behaviors39 = Behaviors{
		Release:         "3.9.5",
		ExistsNeedsRead: true, WatchesByKind: true, EventsHaveZxid: true, Create2InMulti: true,
	}
	behaviors310 = Behaviors{
		Release:         "3.10.0",
		ExistsNeedsRead: true, WatchesByKind: true, EventsHaveZxid: true, Create2InMulti: true,
		CatchUpNeedsRead: true, ChecksQuotaNodes: true, SecureMembers: true, ClosesOnDeleteContainer: true,
		NeverUsed: 5 * time.Minute, MultiReadOps: 1000, MultiReadBytes: 64 << 20,
	}
)

// Behaviors returns the row of a version, which must be normalized.
func (v Version) Behaviors() Behaviors {
	switch v {
	case Version39:
		return behaviors39
	case Version310:
		return behaviors310
	}
	return behaviors38
}

// withPatch matches the versions that stand for all their patch releases. 3.8.0 does not: 3.8.4 checks the ACL in exists.
var withPatch = regexp.MustCompile(`^(3\.9|3\.10)(\.\d+)?$`)

// ParseVersion accepts "3.8.0" or "3.8", and "3.9" and "3.10" with or without a patch number. The empty
// string stays empty.
func ParseVersion(text string) (Version, error) {
	switch match := withPatch.FindStringSubmatch(text); {
	case text == "":
		return "", nil
	case text == "3.8" || text == string(Version38):
		return Version38, nil
	case match != nil:
		return Version(match[1]), nil
	case text == "3.1": // what YAML and Python make of the number 3.10
		return "", fmt.Errorf("unsupported ZooKeeper version %q; write %q in quotes", text, Version310)
	}
	return "", fmt.Errorf("unsupported ZooKeeper version %q; use %s, %s or %s", text, Version38, Version39, Version310)
}

// UnmarshalText validates and normalizes a version in JSON.
func (v *Version) UnmarshalText(text []byte) (err error) {
	*v, err = ParseVersion(string(text))
	return err
}

// Is39 reports whether the version is Version39. To ask what a version does, use Behaviors.
func (v Version) Is39() bool { return v == Version39 }

// EventZxid returns the zxid in the header of a watch event for a change made by transaction z.
func (v Version) EventZxid(z Zxid) Zxid {
	if v.Behaviors().EventsHaveZxid {
		return z
	}
	return -1
}

// ResultType returns the type of the result of a successful operation in a multi.
func (v Version) ResultType(o *Op) OpCode {
	if o.Type == OpCreate2 && o.Effective() == OpCreate && v.Behaviors().Create2InMulti {
		return OpCreate2
	}
	return o.Effective()
}

// KnowsWatcherType reports whether checkWatches and removeWatches accept the type.
func (v Version) KnowsWatcherType(t WatcherType) bool {
	return WatcherChildren <= t && (t <= WatcherAny || v.Behaviors().WatchesByKind && t <= WatcherPersistentRecursive)
}
