package image

import (
	"cmp"
	"path"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

// OfContainer returns the files with which a container begins. Nothing that it shows depends on where the image is unpacked,
// when, or by whom.
func OfContainer(c *container.Spec) *Image {
	m := &Image{container: c, modes: map[string]uint32{}}
	for _, dir := range slices.Concat([]string{"/etc", c.WorkDir}, c.Dirs, c.Tmpfs) {
		m.AddDirectory(dir)
	}
	for _, b := range c.Binds {
		m.addName(b.Target)
	}
	for _, name := range sorting.Keys(c.Modes) {
		m.modes[path.Join(m.resolve(path.Dir(name)), path.Base(name))] = c.Modes[name]
	}
	m.AddFile("/.dockerenv", "")
	return m
}

// resolve follows the symbolic links in as much of an absolute path as exists. A loop in a container stays as it is.
func (m *Image) resolve(name string) string {
	if m.container == nil {
		return m.view.Simulated(Resolve(name))
	}
	if resolved, err := m.container.Resolve(name); err == nil {
		return resolved
	}
	return path.Clean(name)
}

// real returns the path of a file on the real machine, and whether that is in an unpacked image.
func (m *Image) real(name string) (file string, isUnpacked bool) {
	if m.container == nil {
		return cmp.Or(m.lent[name], m.view.Real(name)), false
	}
	file, isBound := m.container.Real(name)
	return file, !isBound
}

// belongsToRoot takes the real owner of a regular file.
func (m *Image) belongsToRoot(name string, uid uint32) bool {
	if m.container == nil {
		return uid == 0 || m.uniform && uid == rootID()
	}
	_, isUnpacked := m.real(name)
	return isUnpacked && m.container.Image.Owners[name] != container.OfUser
}
