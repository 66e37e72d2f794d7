package fs

import (
	"maps"
	"path"
	"slices"
)

// DropChanges undoes all that programs have done to a layer, except at and below some absolute paths. The disk must not be
// mounted. It commits the journal first, so that no power loss brings a dropped name back.
func (d *Disk) DropChanges(kept []string) {
	if d.lower != nil {
		d.journal.commit(func(*change) bool { return true })
		d.top.dropChanges(d.origin, kept)
	}
}

func (dir *node) dropChanges(at string, kept []string) {
	names := slices.Concat(slices.Sorted(maps.Keys(dir.entries)), slices.Sorted(maps.Keys(dir.looked)))
	for _, name := range names {
		own, n := path.Join(at, name), dir.entries[name]
		leadsToKept := slices.ContainsFunc(kept, func(k string) bool { _, below := Below(own, k); return below })
		switch {
		case slices.Contains(kept, own):
		case leadsToKept && n != nil && n.kind == directory:
			n.dropChanges(own, kept)
		default:
			delete(dir.entries, name)
			delete(dir.persisted, name)
			delete(dir.looked, name)
		}
	}
}
