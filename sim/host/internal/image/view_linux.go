package image

import (
	"cmp"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// SetView takes paths, times and modes from a view, and hides owners, the order of directories and the caches of tools.
// A container keeps its own paths. It must be called before files are added. Nil changes nothing.
func (m *Image) SetView(v *view.View) {
	m.uniform, m.adapted = v != nil, map[string]string{}
	if v != nil && !v.IsUniform() {
		m.attributes = v
	}
	if v == nil || m.container != nil {
		return
	}
	m.view = v
	for _, dir := range v.Dirs() {
		m.addName(dir + "/")
	}
}

// Lend shows a real file at a path below view.Root.
func (m *Image) Lend(name, file string) {
	if m.lent == nil {
		m.lent = map[string]string{}
	}
	m.lent[name] = file
	m.addName(name)
}

// isPackaged reports whether a file comes from an image or the system's packages, which give it the same time everywhere.
func (m *Image) isPackaged(name, file string) bool {
	if m.container != nil {
		return view.Within(file, m.container.Dir)
	}
	return view.Within(name, "/usr")
}

// isPersonal reports whether a file that is not packaged is the user's, as opposed to one in /etc or /var.
func (m *Image) isPersonal(name string) bool {
	return m.container != nil || view.Within(name, view.Root) || strings.HasPrefix(name, "/home/") || m.privateEntry(name) != ""
}

// rootID is the owner that root's files show, which is not 0 in a user namespace.
var rootID = sync.OnceValue(func() uint32 {
	var st syscall.Stat_t
	syscall.Stat("/usr", &st) // 0 is right if that fails
	return st.Uid
})

// makeUniform takes what the real machine says about a file, and reports whether the host has it.
func (m *Image) makeUniform(name string, info fs.Info) (fs.Info, bool) {
	file, _ := m.real(name)
	if m.isPackaged(name, file) {
		info.Modified = m.packagedTime(name, info)
		return info, true
	}
	isRegular := info.Mode&fs.TypeMask == fs.TypeRegular
	if !isRegular && isProjectCache(name, file) {
		return info, false
	}
	mode, modified := m.attributesOf(name, file, info)
	info.Modified = modified
	if m.isPersonal(name) {
		info.Mode, info.OfRoot = mode, false
		info.Writable = true // the user may be root, whose builds overwrite read-only files
	}
	if !isRegular {
		return info, true
	}
	content, exists := m.adapt(name, file, info.Size)
	m.adapted[name], info.Size = content, cmp.Or(len(content), info.Size)
	return info, exists
}

// adaptedContent returns what a host reads in a real file, if that is not its real content.
func (m *Image) adaptedContent(name string) (content string, ok bool) {
	if file, _ := m.real(name); !m.uniform || m.isPackaged(name, file) {
		return "", false
	}
	if _, known := m.adapted[name]; !known { // an earlier incarnation has looked it up
		m.Lookup(name)
	}
	return m.adapted[name], m.adapted[name] != ""
}

// unlisted are the entries that tools leave in some copies of a project. A program that names one still finds it.
var unlisted = []string{".git", ".hg", ".jj", ".idea", ".vscode", ".DS_Store", ".mypy_cache", ".ruff_cache", bytecodeDir, pytestCache}

// uniformEntries removes those from a real directory's entries.
func (m *Image) uniformEntries(name, dir string, entries []os.DirEntry) []os.DirEntry {
	switch {
	case m.isPackaged(name, dir):
		return entries
	case m.view != nil && name != dir && slices.Contains(m.Private, dir): // the real /tmp, above the project
		return nil
	}
	return slices.DeleteFunc(entries, func(e os.DirEntry) bool { return slices.Contains(unlisted, e.Name()) })
}

// lookupLink finds the links of the view.
func (m *Image) lookupLink(name string) (fs.Info, bool) {
	target := m.view.Link(name)
	if target == "" {
		return fs.Info{}, false
	}
	m.expose(target)
	return fs.Info{Mode: fs.TypeSymlink | 0o777, Target: target, Modified: directoryTime}, true
}

// expose makes the target of a link visible, if it is in a private directory.
func (m *Image) expose(target string) {
	if entry := m.privateEntry(path.Clean(target)); entry != "" && !slices.Contains(m.Private, entry) {
		m.Exposed[entry] = true
	}
}
