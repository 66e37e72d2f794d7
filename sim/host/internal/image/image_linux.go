package image

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// Image implements fs.Lower. The zero value shows the real machine as it is.
type Image struct {
	// MountPoints are the paths at which other file systems begin.
	MountPoints []string
	// Of the real entries of the Private directories, only the Exposed ones are seen. One to which a real link leads is added.
	Private []string
	Exposed map[string]bool
	// ListsExposed says whether the listing of a private directory has those too.
	ListsExposed bool
	// HiddenSuffix, if set, hides each real file whose name ends with it.
	HiddenSuffix string
	// WorkDir is the real directory in which the programs start.
	WorkDir string
	// Generated, if set, returns the content of a file that replaces the real one.
	Generated func(path string) (content []byte, ok bool)
	// Opened, if set, gets each real file that is opened: the path that programs see, and the real one.
	Opened func(name, real string)
	// Listed, if set, likewise gets each real directory that is listed, except those of installed software.
	Listed func(name, real string, entries []os.DirEntry)

	container *container.Spec // nil: the files are the real machine's

	uniform    bool              // see SetView
	view       *view.View        // nil: paths are not translated
	attributes *view.View        // nil: times and modes are uniform, or real
	lent       map[string]string // see Lend
	adapted    map[string]string // the content of the real files that have been looked up; empty if it is the real one

	files map[string]string   // the content of added files
	modes map[string]uint32   // the permissions of some of them
	dirs  map[string][]string // the names that lead to added files and directories
}

// AddFile adds a file, which replaces a real one, and its missing directories. A script is executable.
func (m *Image) AddFile(name, content string) {
	if m.files == nil {
		m.files = map[string]string{}
	}
	name = path.Join(m.resolve(path.Dir(name)), path.Base(name))
	m.files[name] = content
	m.addName(name)
}

// AddDirectory adds a directory and those above it, where they are missing.
func (m *Image) AddDirectory(name string) { m.addName(m.resolve(name) + "/") }

// Generate sets Generated, for files in one directory. That exists from then on, also on a real machine that lacks it.
func (m *Image) Generate(dir string, file func(path string) (content []byte, ok bool)) {
	if _, exists := m.Lookup(dir); !exists {
		m.AddDirectory(dir)
	}
	m.Generated = file
}

// addName notes a path in its directory. With a slash at its end, it only makes that directory known.
func (m *Image) addName(name string) {
	if m.dirs == nil {
		m.dirs = map[string][]string{}
	}
	dir, base := path.Split(name)
	dir = path.Clean(dir)
	names := m.dirs[dir]
	if base != "" && !slices.Contains(names, base) {
		names = append(names, base)
	}
	if m.dirs[dir] = names; dir != "/" {
		m.addName(dir)
	}
}

// Resolve follows the real symbolic links in as much of an absolute path as exists.
func Resolve(name string) string {
	if resolved, err := filepath.EvalSymlinks(name); err == nil || name == "/" {
		return resolved
	}
	return path.Join(Resolve(path.Dir(name)), path.Base(name))
}

func (m *Image) content(name string) (content string, ok bool) {
	if content, ok = m.files[name]; ok || m.Generated == nil {
		return content, ok
	}
	b, ok := m.Generated(name)
	return string(b), ok
}

// privateEntry returns the private directory that a path names, or the entry of one that it is at or below, or nothing.
func (m *Image) privateEntry(name string) string {
	for _, dir := range m.Private {
		if rest, below := strings.CutPrefix(name, dir); below && (rest == "" || rest[0] == '/') {
			first, _, _ := strings.Cut(strings.TrimPrefix(rest, "/"), "/")
			return path.Join(dir, first)
		}
	}
	return ""
}

func (m *Image) hides(name string) bool {
	if m.HiddenSuffix != "" && strings.HasSuffix(name, m.HiddenSuffix) {
		return true
	}
	entry := m.privateEntry(name)
	if entry != "" && m.container != nil { // it may have a bind mount
		_, isUnpacked := m.real(name)
		return isUnpacked
	}
	return entry != "" && !m.Exposed[entry]
}

// Lookup implements fs.Lower. Real directories are the program's own, and open to it. It finds no real socket or device.
func (m *Image) Lookup(name string) (fs.Info, bool) {
	if content, ok := m.content(name); ok {
		info := fs.Info{Mode: fs.TypeRegular | 0o644, Size: len(content)}
		if mode, isSet := m.modes[name]; isSet {
			info.Mode = fs.TypeRegular | mode
		} else if strings.HasPrefix(content, "#!") {
			info.Mode |= 0o111
		}
		return info, true
	}
	if slices.Contains(m.MountPoints, name) {
		return fs.Info{Mode: fs.TypeDirectory | 0o755, Foreign: true}, true
	}
	if link, ok := m.lookupLink(name); ok {
		return link, true
	}
	if m.view != nil && view.Within(name, view.Root) && slices.Contains(m.view.Dirs(), name) {
		return m.fixedDirectory(name), true
	}
	info, exists := m.lookupReal(name)
	if exists && m.uniform {
		info, exists = m.makeUniform(name, info)
	}
	if m.container != nil && info.Target != "" { // if it became a directory, the real kernel would follow it
		return info, exists
	}
	if _, added := m.dirs[name]; added && info.Mode&fs.TypeMask != fs.TypeDirectory {
		return fs.Info{Mode: fs.TypeDirectory | 0o755}, true
	}
	return info, exists
}

// directoryTime is the time of a real directory, unless the view shows another. Its real time changes with each file that appears in it.
var directoryTime = view.FixedTime

func (m *Image) lookupReal(name string) (fs.Info, bool) {
	var st syscall.Stat_t
	file, isUnpacked := m.real(name)
	if m.hides(name) {
		return fs.Info{}, false
	}
	if installed.lstat(file, &st) != nil {
		if !isUnpacked {
			m.attributes.NoteMissing(file)
		}
		return fs.Info{}, false
	}
	if !isUnpacked {
		m.attributes.NoteFound(file)
	}
	info := fs.Info{Mode: st.Mode, Modified: time.Unix(st.Mtim.Unix())}
	switch st.Mode & fs.TypeMask {
	case fs.TypeRegular:
		info.Size, info.OfRoot = int(st.Size), m.belongsToRoot(name, st.Uid)
	case fs.TypeDirectory:
		info.Mode, info.Modified = info.Mode|0o700, directoryTime
		installed.enter(file, &st, isUnpacked || m.isInstalled(file) && !isBelow(file, "/etc") || m.isOfPython(file))
	case fs.TypeSymlink:
		target, err := os.Readlink(file)
		if m.container != nil {
			info.Target, info.Modified = target, directoryTime
			return info, err == nil
		}
		target = m.view.Target(name, target)
		if info.Target = target; !path.IsAbs(target) {
			target = path.Join(path.Dir(name), target)
		}
		m.expose(target)
		return info, err == nil
	case fs.TypeFIFO:
	default:
		return fs.Info{}, false
	}
	return info, true
}

var types = map[os.FileMode]uint32{0: fs.TypeRegular, os.ModeDir: fs.TypeDirectory, os.ModeSymlink: fs.TypeSymlink, os.ModeNamedPipe: fs.TypeFIFO}

// List implements fs.Lower. The real names come first, without what zoobreak has written. They are sorted if the image has a
// view or a container.
func (m *Image) List(dir string) (all []fs.Name) {
	added, isPrivate := m.dirs[dir], m.hides(dir)
	var entries []os.DirEntry
	if !isPrivate || m.ListsExposed {
		entries = m.readDir(dir)
	}
	all = make([]fs.Name, 0, len(entries)+len(added))
	for _, e := range entries {
		if t, shown := types[e.Type()]; shown && !slices.Contains(added, e.Name()) && !(isPrivate && m.hides(path.Join(dir, e.Name()))) {
			if t == fs.TypeDirectory && m.view.Link(path.Join(dir, e.Name())) != "" {
				t = fs.TypeSymlink
			}
			all = append(all, fs.Name{Name: e.Name(), Type: t})
		}
	}
	for _, name := range added {
		info, _ := m.Lookup(path.Join(dir, name))
		all = append(all, fs.Name{Name: name, Type: info.Mode & fs.TypeMask})
	}
	return all
}

func (m *Image) readDir(name string) []os.DirEntry {
	dir, isUnpacked := m.real(name)
	entries := slices.Clone(installed.list(dir))
	if m.uniform {
		entries = m.uniformEntries(name, dir, entries)
	}
	if m.container != nil || m.uniform {
		sorting.Func(entries, func(a, b os.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	}
	if isUnpacked || m.isInstalled(dir) {
		return entries
	}
	entries = slices.DeleteFunc(entries, func(e os.DirEntry) bool { return ownfiles.Is(dir, e) })
	if m.Listed != nil && !m.hides(name) {
		m.Listed(name, dir, entries)
	}
	return entries
}

// isInstalled reports whether a directory belongs to installed software. Runtimes list many large ones, and zoobreak writes to none.
func (m *Image) isInstalled(dir string) bool {
	below := func(top string) bool { return isBelow(dir, top) }
	return strings.Contains(dir, "/site-packages") || strings.Contains(dir, "/node_modules") ||
		!below(m.WorkDir) && slices.ContainsFunc([]string{"/usr/bin", "/usr/lib", "/usr/local/lib", "/usr/share", "/etc"}, below)
}

// isOfPython reports whether a directory is in the standard library of a Python from pyenv, conda or uv.
func (m *Image) isOfPython(dir string) bool {
	return strings.Contains(dir, "/lib/python3.") && !isBelow(dir, m.WorkDir)
}

func isBelow(dir, top string) bool { return strings.HasPrefix(dir+"/", top+"/") }

const readOnly = syscall.O_RDONLY | syscall.O_CLOEXEC | syscall.O_NOCTTY

// Open implements fs.Lower.
func (m *Image) Open(name string) (fs.Source, syscall.Errno) {
	if content, ok := m.content(name); ok {
		return text(content), 0
	}
	file, _ := m.real(name)
	if m.attributes != nil {
		m.attributes.NoteOpened(m.viewName(name, file))
	}
	if content, ok := m.adaptedContent(name); ok {
		if m.Opened != nil && (isBytecode(name) || m.attributes != nil && accounts[name] == "") {
			m.Opened(name, file)
		}
		return text(content), 0
	}
	f := &File{Path: file, cached: installed.content(file)}
	if f.cached == nil {
		if _, errno := f.Fd(); errno != 0 {
			return nil, errno
		}
	}
	if m.Opened != nil {
		m.Opened(name, file)
	}
	return f, 0
}

// File is a real file that is open for reading.
type File struct {
	Path string

	cached []byte // its content, or nil
	fd     int
	hasFd  bool
}

// Fd returns the file's real descriptor, which a cached file gets only now.
func (f *File) Fd() (int, syscall.Errno) {
	if !f.hasFd {
		// A file that has been replaced by a FIFO since it was looked up must not block the simulation.
		fd, err := syscall.Open(f.Path, readOnly|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
		if err != nil {
			return 0, err.(syscall.Errno)
		}
		f.fd, f.hasFd = fd, true
	}
	return f.fd, 0
}

// ReadAt implements fs.Source.
func (f *File) ReadAt(b []byte, at int) (done int, errno syscall.Errno) {
	if f.cached != nil {
		return copy(b, f.cached[min(at, len(f.cached)):]), 0
	}
	fd, errno := f.Fd()
	if errno != 0 {
		return 0, errno
	}
	for done < len(b) {
		switch n, err := syscall.Pread(fd, b[done:], int64(at+done)); {
		case err == syscall.EINTR:
		case err != nil:
			return 0, err.(syscall.Errno)
		case n == 0:
			return done, 0
		default:
			done += n
		}
	}
	return done, 0
}

// Close implements fs.Source.
func (f *File) Close() {
	if f.hasFd {
		syscall.Close(f.fd)
	}
}

// text is the content of a file that is not real.
type text string

func (t text) ReadAt(b []byte, at int) (int, syscall.Errno) { return copy(b, t[min(at, len(t)):]), 0 }
func (text) Close()                                         {}
