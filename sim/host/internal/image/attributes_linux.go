package image

import (
	"os"
	"path"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// attributesOf returns the mode and the time of a real file that is not packaged.
func (m *Image) attributesOf(name, file string, info fs.Info) (mode uint32, modified time.Time) {
	kind := info.Mode & fs.TypeMask
	if m.attributes == nil || kind != fs.TypeRegular && kind != fs.TypeDirectory {
		return uniformMode(info.Mode), directoryTime
	}
	real := view.Attributes{Mode: os.FileMode(info.Mode).Perm(), Modified: info.Modified}
	if kind == fs.TypeDirectory { // lookupReal has dropped its time
		dir, err := os.Stat(file)
		if err != nil {
			return info.Mode, directoryTime
		}
		real = view.AttributesOf(dir)
	}
	shown := m.attributes.Show(m.viewName(name, file), file, real)
	return kind | uint32(shown.Mode.Perm()), shown.Modified
}

// viewName returns the path of a real file on a host without a container.
func (m *Image) viewName(name, file string) string {
	if m.container != nil {
		return m.attributes.Simulated(file)
	}
	return name
}

// packagedTime ages a packaged file like the user's, because it may have been built from them. Python's modules keep their
// times, which their bytecode has too.
func (m *Image) packagedTime(name string, info fs.Info) time.Time {
	if m.attributes == nil || info.Mode&fs.TypeMask != fs.TypeRegular || path.Ext(name) == ".py" {
		return info.Modified
	}
	return m.attributes.Shifted(info.Modified)
}

// fixedDirectory describes one of view.Dirs.
func (m *Image) fixedDirectory(name string) fs.Info {
	if m.attributes == nil || name == view.Home {
		return fs.Info{Mode: fs.TypeDirectory | 0o700, Modified: directoryTime}
	}
	return fs.Info{Mode: fs.TypeDirectory | 0o755, Modified: directoryTime}
}

// uniformMode keeps only what Git keeps. It is private, because servers refuse keys that others can read, and it denies
// nothing, because the file belongs to whoever asks.
func uniformMode(mode uint32) uint32 {
	if mode&fs.TypeMask == fs.TypeSymlink {
		return mode
	}
	return mode&(fs.TypeMask|0o100) | 0o600
}
