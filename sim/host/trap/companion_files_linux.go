//go:build amd64 || arm64

package trap

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// The calls with which the set-up of a Go test makes files: see companion_files.go.

// goStack is that of a goroutine, innermost first.
type goStack []history.Site

func (s goStack) has(functions ...string) bool {
	return slices.ContainsFunc(s, func(site history.Site) bool { return slices.Contains(functions, site.Function) })
}

// calledByTest reports whether a _test.go file has called the standard library.
func (s goStack) calledByTest() bool {
	i := slices.IndexFunc(s, func(site history.Site) bool { return site.Origin != history.InStandard })
	return i >= 0 && s[i].Origin == history.InTest
}

// makesTempDir excludes what init functions make, and what the code under test makes in its own directories.
func (s goStack) makesTempDir(name string) bool {
	if s.has("testing.(*common).TempDir") || s.calledByTest() {
		return s.has("os.MkdirTemp") || path.Dir(name) == program.TempDir
	}
	return path.Dir(name) == program.TempDir && s.has("testing.tRunner", "main.main")
}

// makeName makes a directory or a link.
func (t *thread) makeName(at location, isDir bool, create func() syscall.Errno) syscall.Errno {
	g := t.host.guest
	if !g.isInSetup() {
		return create()
	}
	f, name := g.setup.find(at.name()), at.name()
	if f == nil && isDir {
		if stack := t.goStack(); stack.makesTempDir(name) {
			if f = t.takeOver(at, stack); f.moved && exists(at) {
				return 0
			}
			return create()
		}
	}
	errno := create()
	switch isRepeat := f != nil && f.incarnation != g.machine.Incarnation; {
	case errno == 0:
		g.noteMade(name)
	case errno == syscall.EEXIST && isRepeat && g.setup.hasMovedParent(name):
		f.incarnation = g.machine.Incarnation
		return 0
	}
	return errno
}

// prepareOpen is called before a file is opened for a change. It returns the flags to use.
func (t *thread) prepareOpen(at location, flags int) int {
	g := t.host.guest
	if !g.isInSetup() || flags&syscall.O_CREAT == 0 {
		return flags
	}
	switch stack, name := t.goStack(), at.name(); {
	case stack.has("os.CreateTemp") && stack.calledByTest() && !exists(at):
		f := t.takeOver(at, stack)
		f.watchFixture(at, true)
		return flags &^ syscall.O_EXCL
	case (stack.has("os.CopyFS") || stack.has("os.WriteFile") && stack.calledByTest()) && g.setup.isTemporary(name):
		f := g.setup.find(name)
		isRepeat := f != nil && f.incarnation != g.machine.Incarnation
		g.noteMade(name).watchFixture(at, false)
		if isRepeat { // it may be read-only, and CopyFS insists on a new file
			at.mount.Remove(at.dir, at.path, 0)
		}
	}
	return flags
}

// takeOver notes a temporary name that is about to be made. If an earlier incarnation has made one at that site, it is renamed.
func (t *thread) takeOver(at location, stack goStack) *setupFile {
	g, name, site := t.host.guest, at.name(), fmt.Sprint(stack)
	i := slices.IndexFunc(g.setup.made, func(f *setupFile) bool { return f.site == site && f.incarnation != g.machine.Incarnation })
	if i < 0 || exists(at) {
		f := g.noteMade(name)
		f.site = site
		return f
	}
	f, oldName := g.setup.made[i], g.setup.made[i].path
	old, errno := t.resolve(atCwd, oldName, false)
	renamed := errno == 0 && old.mount == at.mount && at.mount.Rename(old.dir, old.path, at.dir, at.path, 0) == 0
	if renamed && !g.setup.isTemporary(path.Dir(oldName)) { // the program may have stored absolute paths
		old.mount.Symlink(name, old.dir, old.path)
	}
	for _, below := range g.setup.made {
		if within(below.path, oldName) {
			below.path = name + strings.TrimPrefix(below.path, oldName)
		}
	}
	f.incarnation, f.moved = g.machine.Incarnation, true
	return f
}

func (g *Guest) noteMade(name string) *setupFile {
	f := g.setup.find(name)
	if f == nil {
		f = &setupFile{path: name}
		g.setup.made = append(g.setup.made, f)
	}
	f.incarnation = g.machine.Incarnation
	return f
}

func (s *setup) find(name string) *setupFile {
	if i := slices.IndexFunc(s.made, func(f *setupFile) bool { return f.path == name }); i >= 0 {
		return s.made[i]
	}
	return nil
}

// isTemporary also holds for all that is inside a temporary directory.
func (s *setup) isTemporary(name string) bool {
	return slices.ContainsFunc(s.made, func(f *setupFile) bool { return f.site != "" && within(name, f.path) })
}

func (s *setup) hasMovedParent(name string) bool {
	return slices.ContainsFunc(s.made, func(f *setupFile) bool { return f.moved && within(path.Dir(name), f.path) })
}

// watchFixture saves what the program has left in a file that the set-up is about to write. That is put back at Hunt, unless the
// set-up has written something new. With overwrites, the set-up writes over the beginning of the file, and does not truncate it.
func (f *setupFile) watchFixture(at location, overwrites bool) {
	if f.initial != nil && f.left == nil {
		f.left = contentAt(at)
	}
	f.atHunt = func() {
		now, left := contentAt(at), f.left
		f.left = nil
		if f.initial == nil {
			f.initial = now
			return
		}
		repeated := *f.initial
		if overwrites && left != nil {
			repeated.data += left.data[min(len(left.data), len(repeated.data)):]
		}
		if left != nil && *now == repeated && *now != *left {
			left.putAt(at)
		}
	}
}

func exists(at location) bool {
	_, errno := at.mount.Stat(at.dir, at.path, fs.AtNoFollow)
	return errno == 0
}

func contentAt(at location) *fileContent {
	f, errno := at.mount.Open(at.dir, at.path, fs.ReadOnly, 0)
	if errno != 0 {
		return &fileContent{}
	}
	defer f.Close(0)
	data := make([]byte, f.Stat().Size)
	n, _ := f.Read(data)
	return &fileContent{exists: true, data: string(data[:n])}
}

// putAt replaces the content of an existing file, or removes it.
func (c *fileContent) putAt(at location) {
	if !c.exists {
		at.mount.Remove(at.dir, at.path, 0)
	} else if f, errno := at.mount.Open(at.dir, at.path, fs.WriteOnly|fs.Truncate, 0); errno == 0 {
		f.Write([]byte(c.data))
		f.Close(0)
	}
}
