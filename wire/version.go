package wire

import (
	"fmt"
	"regexp"

	"github.com/zoobreak/zoobreak/internal/zookeeper/behaviors"
)

// Version selects which ZooKeeper release a server behaves like. The zero value is 3.8.0.
type Version string

// The supported versions.
const (
	Version38  Version = "3.8.0"
	Version39  Version = "3.9"
	Version310 Version = "3.10"
)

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

// Is39 reports whether the version is Version39.
func (v Version) Is39() bool { return v == Version39 }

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
