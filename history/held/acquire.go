package held

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// Shared is the Text of an Acquire that others of its kind may overlap, as the readers of a read-write lock do.
const Shared = "shared"

// IsShared reports whether an Acquire is a reader's.
func IsShared(acquire *history.Op) bool { return acquire.Text == Shared }

// Requested returns the position from which an Acquire may have been granted. That is its Call, unless its process holds
// several locks: their operations are recorded one after the other, although the requests may overlap.
func Requested(acquire *history.Op) uint64 {
	if acquire.Detail != nil && acquire.Detail.Requested != 0 {
		return acquire.Detail.Requested
	}
	return acquire.Call
}

// Permits is the greatest number of holders that was declared for each lock. A lock that is not listed admits one.
type Permits map[string]int

// PermitsOf returns those of a history.
func PermitsOf(l *history.Log) Permits {
	permits := Permits{}
	for i := range l.Facts {
		if f := &l.Facts[i]; f.Kind == factkind.DeclaredPermits && f.Guest != nil {
			permits[string(f.Path)] = max(permits[string(f.Path)], f.Guest.Permits)
		}
	}
	return permits
}

// Exclusive reports whether an Acquire admits no other holder.
func (p Permits) Exclusive(acquire *history.Op) bool {
	return !IsShared(acquire) && p[acquire.Name] <= 1
}
