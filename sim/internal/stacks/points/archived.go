package points

import (
	"fmt"

	"github.com/zoobreak/zoobreak/sim/host/delays"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// decoded is a point with the code that it stands for: its instruction, or all of a method that has no points.
type decoded struct {
	Point
	code hotspot.Range
}

// archived has what earlier runs have decoded in a class-data archive, by instruction. A later run silences the points without a
// delay before it reaches them. Such a visit has no effect, so the run is the same whatever is known.
type archived = remote.Memo[uint64, decoded]

// archiveKey has all that the points of archived code depend on.
type archiveKey struct {
	archive *hotspot.Archive
	scope   string
}

var archives remote.Memo[archiveKey, *archived]

func (f *Finder) archived() *archived {
	if f.known == nil {
		f.known = archives.Get(archiveKey{f.vm.Archive, fmt.Sprint(f.scope.ByNames, f.scope.Directories, f.scope.Packages)}, func() *archived { return &archived{} })
	}
	return f.known
}

// idleCode returns the known code whose visits do not matter.
func (f *Finder) idleCode(matters func(delays.Point) bool) (all []hotspot.Range) {
	for _, d := range f.archived().All() { //tidy:order-free SilenceAtStart sorts them
		if d.Weight == 0 || !matters(d.Point.Point) {
			all = append(all, d.code)
		}
	}
	return all
}

func (f *Finder) decodeOnce(s hotspot.Stop) Point {
	if !f.vm.Archive.Has(s.Instruction) {
		return f.decode(s).Point
	}
	return f.archived().Get(s.Instruction, func() decoded { return f.decode(s) }).Point
}
