package wire

import (
	"fmt"
	"math"
	"regexp"
	"strconv"

	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// Version selects which ZooKeeper release a server behaves like. ParseVersion returns the name of one release.
//
// Stored plans and histories may also have the zero value, or one of Version38, Version39 and Version310. There these
// keep the behaviors that they were recorded with: the first two those of Debian's patched 3.8.0.
type Version string

// DefaultVersion is that of new plans and of real servers.
const DefaultVersion Version = "3.8.8"

// Versions that ParseVersion resolves to Apache's 3.8.0, and to the newest known releases of 3.9 and 3.10.
const (
	Version38  Version = "3.8.0"
	Version39  Version = "3.9"
	Version310 Version = "3.10"
)

var versionForm = regexp.MustCompile(`^(\d+\.\d+)(?:\.(\d{1,4}))?$`)

// ParseVersion accepts 3.8, 3.9 and 3.10, with or without a patch number. Without one, or with one that is not known yet,
// it returns the newest known release. The empty string stays empty.
func ParseVersion(text string) (Version, error) {
	match := versionForm.FindStringSubmatch(text)
	switch {
	case text == "" || text == behaviors.Apache380:
		return Version(text), nil
	case text == "3.1": // what YAML and Python make of the number 3.10
		return "", fmt.Errorf("unsupported ZooKeeper version %q; write %q in quotes", text, Version310)
	case match == nil || behaviors.Series[match[1]] == nil:
		return "", fmt.Errorf("unsupported ZooKeeper version %q; use 3.8, 3.9 or 3.10, or one of their releases, such as 3.8.4", text)
	}
	releases := behaviors.Series[match[1]]
	if patch, err := strconv.Atoi(match[2]); err == nil && patch < len(releases) {
		return Version(releases[patch]), nil
	}
	return Version(releases[len(releases)-1]), nil
}

// DescribeUnknown returns a sentence if the text names a later patch release than ParseVersion knows, and otherwise "".
func DescribeUnknown(text string) string {
	match := versionForm.FindStringSubmatch(text)
	if match == nil {
		return ""
	}
	releases := behaviors.Series[match[1]]
	if patch, err := strconv.Atoi(match[2]); err != nil || patch < len(releases) || releases == nil {
		return ""
	}
	return fmt.Sprintf("ZooKeeper %s is newer than this release of zoobreak knows, so the servers behave like %s", text, releases[len(releases)-1])
}

// IsLegacy reports whether v is one of the values that only stored plans and histories keep unresolved.
func (v Version) IsLegacy() bool {
	return v == "" || v == Version38 || v == Version39 || v == Version310
}

// UnmarshalText validates a version in JSON, and resolves it unless it is a legacy one.
func (v *Version) UnmarshalText(text []byte) (err error) {
	if *v = Version(text); !v.IsLegacy() {
		*v, err = ParseVersion(string(text))
	}
	return err
}

// opUnknown is an operation that no release has.
const opUnknown OpCode = math.MaxInt32

// DecodeRequest decodes a request as this version's server does. One that the version forbids becomes an unknown one.
func (v Version) DecodeRequest(frame []byte) (Request, error) {
	r, err := DecodeRequest(frame)
	if r.Op == OpCheck && behaviors.Of(v).CheckOnlyInMulti {
		return Request{Xid: r.Xid, Op: opUnknown}, nil
	}
	return r, err
}

// EventZxid returns the zxid in the header of a watch event for a change made by transaction z.
func (v Version) EventZxid(z Zxid) Zxid {
	if behaviors.Of(v).EventsHaveZxid {
		return z
	}
	return -1
}

// ResultType returns the type of the result of a successful operation in a multi.
func (v Version) ResultType(o *Op) OpCode {
	if o.Type == OpCreate2 && o.Effective() == OpCreate && behaviors.Of(v).Create2InMulti {
		return OpCreate2
	}
	return o.Effective()
}

// KnowsWatcherType reports whether checkWatches and removeWatches accept the type.
func (v Version) KnowsWatcherType(t WatcherType) bool {
	return WatcherChildren <= t && (t <= WatcherAny || behaviors.Of(v).WatchesByKind && t <= WatcherPersistentRecursive)
}
