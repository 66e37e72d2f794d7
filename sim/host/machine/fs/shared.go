package fs

import "slices"

// A disk can be mounted by several hosts at once. They then see each other's changes and locks at once, as the containers
// of one machine do. Its files must not be mapped.

// wakeOthers tells the other mounts of the disk that a lock may have been released.
func (m *Mount) wakeOthers() {
	for _, other := range m.others() {
		if other.env.Unlocked != nil {
			other.env.Unlocked()
		}
	}
}

// others returns the other mounts of the disk.
func (m *Mount) others() []*Mount {
	if m.disk == nil || len(m.disk.mounts) < 2 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(m.disk.mounts), func(other *Mount) bool { return other == m })
}
