package fs

import (
	"slices"
	"strings"
	"time"
)

// POSIX makes a rename durable only with a sync of its directory. In mode Ext4 other syncs commit it too, so a program that
// leaves that sync out passes here, and may fail on another file system. This file notices such programs.

// syncDelay is how long after a rename its directory must have been synced.
const syncDelay = time.Second

// renamed is the first rename into a directory.
type renamed struct {
	dir      *node
	path     string
	by       *Mount
	at       time.Duration // on the clock of Env.Elapsed
	isSynced bool          // the directory has been synced since, so the program knows that it must
	isLate   bool          // its incarnation has ended, after it had time for the sync
}

func (m *Mount) elapsed() time.Duration {
	if m.env.Elapsed == nil {
		return 0
	}
	return time.Duration(m.env.Elapsed())
}

// toolCaches are directories that interpreters and test runners fill. Losing one harms nothing, and the user cannot sync it.
var toolCaches = []string{".pytest_cache", "__pycache__", ".hypothesis", ".mypy_cache"}

func isInToolCache(path string) bool {
	return slices.ContainsFunc(strings.Split(path, "/"), func(name string) bool { return slices.Contains(toolCaches, name) })
}

func (m *Mount) noteRename(to entry) {
	const maxDirectories = 64
	d := m.disk
	if d.config.Mode != Ext4 || isInToolCache(to.path()) {
		return
	}
	r := renamed{dir: to.dir, path: to.path(), by: m, at: m.elapsed()}
	i := slices.IndexFunc(d.renames, func(earlier renamed) bool { return earlier.dir == to.dir })
	switch {
	case i < 0 && len(d.renames) < maxDirectories:
		d.renames = append(d.renames, r)
	case i >= 0 && d.renames[i].by != m && !d.renames[i].isLate && !d.renames[i].isSynced:
		d.renames[i] = r
	}
}

// noteDirectorySync takes nil for a sync of the whole disk.
func (d *Disk) noteDirectorySync(dir *node) {
	for i := range d.renames {
		if dir == nil || d.renames[i].dir == dir {
			d.renames[i].isSynced = true
		}
	}
}

// noteLateRenames is called when an incarnation ends, and before a question about the one that runs.
func (m *Mount) noteLateRenames() {
	for i := range m.disk.renames {
		if r := &m.disk.renames[i]; r.by == m && m.elapsed()-r.at >= syncDelay {
			r.isLate = true
		}
	}
}

// UnsyncedRename returns the new path of a file that was renamed into a directory which no program has synced since, or "".
func (d *Disk) UnsyncedRename() string {
	for _, m := range d.mounts {
		m.noteLateRenames()
	}
	for _, r := range d.renames {
		if r.isLate && !r.isSynced {
			return r.path
		}
	}
	return ""
}
