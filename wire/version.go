package wire

import (
	"fmt"
	"regexp"
)

// Version selects which ZooKeeper release a server behaves like. The zero value is 3.8.0.
type Version string

// The supported versions. 3.8.0 is compared with recordings of a real server. 3.9 follows the
// documentation and source of that release line, and differs in five ways: exists checks the
// ACL, one path can have several kinds of watch, watches are checked and removed by kind,
// events carry the zxid of the change, and create2 in a multi returns a Stat.
const (
	Version38 Version = "3.8.0"
	Version39 Version = "3.9"
)

var patchOf39 = regexp.MustCompile(`^3\.9\.\d+$`)

// ParseVersion accepts "3.8.0" or "3.8", and "3.9" with or without a patch number. The empty
// string stays empty.
func ParseVersion(text string) (Version, error) {
	switch {
	case text == "":
		return "", nil
	case text == "3.8" || text == string(Version38):
		return Version38, nil
	case text == string(Version39) || patchOf39.MatchString(text):
		return Version39, nil
	}
	return "", fmt.Errorf("unsupported ZooKeeper version %q; use %s or %s", text, Version38, Version39)
}

// UnmarshalText validates and normalizes a version in JSON.
func (v *Version) UnmarshalText(text []byte) (err error) {
	*v, err = ParseVersion(string(text))
	return err
}

// Is39 reports whether the behaviour is that of 3.9. The version must be normalized.
func (v Version) Is39() bool { return v == Version39 }

// EventZxid returns the zxid in the header of a watch event for a change made by transaction z.
func (v Version) EventZxid(z Zxid) Zxid {
	if v.Is39() {
		return z
	}
	return -1
}

// ResultType returns the type of the result of a successful operation in a multi.
func (v Version) ResultType(o *Op) OpCode {
	if v.Is39() && o.Type == OpCreate2 && o.Effective() == OpCreate {
		return OpCreate2
	}
	return o.Effective()
}

// KnowsWatcherType reports whether checkWatches and removeWatches accept the type.
func (v Version) KnowsWatcherType(t WatcherType) bool {
	return WatcherChildren <= t && (t <= WatcherAny || v.Is39() && t <= WatcherPersistentRecursive)
}
