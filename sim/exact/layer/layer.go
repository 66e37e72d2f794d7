//go:build linux && (amd64 || arm64)

package layer

import (
	"path"
	"slices"
	"sync"
	"syscall"
)

// layer is the private directory of this process, and which paths lead there. Its paths are absolute, and have no symbolic link
// before their last name.
type layer struct {
	dir       string   // empty for a layer that is never used
	tempRoots []string // in which temporary files are made
	paused    bool
	hooked    *bool // makes the runtime pass on the calls of all goroutines; nil without a hook

	mu          sync.Mutex      // guards the rest, which does not change during a pause
	own         map[string]bool // at and below these, the layer replaces the machine
	mixed       map[string]bool // real directories with an entry that the layer replaces
	kept        []string        // changes below these reach the machine, and stay
	temporaries []string        // changes below these reach the machine, and go with the worker
	listings    int
	inTeardown  bool
}

var current = &layer{paused: true}

func newLayer(dir string, tempRoots ...string) *layer {
	l := &layer{own: map[string]bool{}, mixed: map[string]bool{}}
	l.dir = l.canonical(dir)
	for _, root := range tempRoots {
		if root != "" {
			l.tempRoots = append(l.tempRoots, l.canonical(root))
		}
	}
	return l
}

// IsActive reports whether this process has a layer.
func IsActive() bool { return current.dir != "" }

// Pause ends the set-up. The simulator then works on the real files, and guests on a view of the layer.
func Pause() { current.setPaused(true) }

// Resume begins the teardown, whose changes go to the layer again. It can signal no process but its own children.
func Resume() { current.setPaused(!IsActive()) }

// Keep lets the changes below a directory reach the machine.
func Keep(dir string) { current.keep(dir) }

// setPaused and isPaused are hidden from the race detector, because any goroutine may ask at any time.
//
//go:norace
func (l *layer) setPaused(paused bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.paused, l.inTeardown = paused, !paused; l.hooked != nil {
		*l.hooked = !paused
	}
}

//go:norace
func (l *layer) isPaused() bool { return l.paused }

func (l *layer) keep(dir string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if dir != "" {
		l.kept = append(l.kept, l.canonical(dir))
	}
}

// canonical returns a directory's path as the layer keeps it.
func (l *layer) canonical(dir string) string {
	absolute, _ := l.absolute(atCwd, dir) // without a working directory nothing is found
	name, _ := l.resolve(absolute, true)
	return name
}

func isBelow(dir, name string) bool {
	return len(name) >= len(dir) && name[:len(dir)] == dir && (len(name) == len(dir) || name[len(dir)] == '/')
}

func isBelowAny(dirs []string, name string) bool {
	return slices.ContainsFunc(dirs, func(dir string) bool { return isBelow(dir, name) })
}

// IsOfKernel reports whether a path leads to a device, or to a file that the kernel makes up.
func IsOfKernel(name string) bool {
	return isBelowAny([]string{"/dev", "/proc", "/sys"}, name) && !isBelow("/dev/shm", name)
}

// reachesMachine reports whether a change of a path is left alone.
func (l *layer) reachesMachine(name string) bool {
	return IsOfKernel(name) || isBelowAny(l.kept, name) || isBelowAny(l.temporaries, name)
}

func (l *layer) owns(name string) bool {
	for ; len(name) > 1; name = path.Dir(name) {
		if l.own[name] {
			return true
		}
	}
	return false
}

// upper returns where the layer keeps its version of a path.
func (l *layer) upper(name string) string { return l.dir + "/files" + name }

// real returns the file that a path stands for.
func (l *layer) real(name string) string {
	if l.owns(name) {
		return l.upper(name)
	}
	return name
}

// virtual is the inverse of real. It is for the paths of descriptors and of the working directory, which the kernel gives.
func (l *layer) virtual(name string) string {
	if l.dir == "" || !isBelow(l.dir, name) {
		return name
	}
	_, rest := firstName(name[min(len(name), len(l.dir)+1):])
	return "/" + rest
}

func firstName(p string) (first, rest string) {
	if i := slices.Index([]byte(p), '/'); i >= 0 {
		return p[:i], p[i+1:]
	}
	return p, ""
}

// absolute returns the path that the arguments of a call such as openat name. It is not clean.
func (l *layer) absolute(fd int, name string) (string, syscall.Errno) {
	if path.IsAbs(name) {
		return l.virtual(name), 0
	}
	link := "/proc/self/cwd"
	if fd != atCwd {
		link = "/proc/self/fd/" + decimal(fd)
	}
	dir, errno := readlink(link)
	return l.virtual(dir) + "/" + name, errno
}

const maxLinks = 40

// resolve follows the symbolic links of an absolute path in the merged view. The kernel must not do that, because a link in the
// layer may lead to a real file.
func (l *layer) resolve(name string, followsLast bool) (string, syscall.Errno) {
	at, links := "/", 0
	for rest := name; rest != ""; {
		var first string
		first, rest = firstName(rest)
		next := path.Join(at, first)
		if whole := path.Join(next, rest); IsOfKernel(next) && IsOfKernel(whole) {
			return whole, 0
		}
		target, errno := readlink(l.real(next))
		if errno != 0 || rest == "" && !followsLast {
			at = next
			continue
		}
		if links++; links > maxLinks {
			return "", syscall.ELOOP
		}
		if path.IsAbs(target) {
			at, target = "/", l.virtual(target)
		}
		if rest != "" {
			target += "/" + rest
		}
		rest = target
	}
	return at, 0
}

// list returns the sorted names of a directory in the merged view.
func (l *layer) list(dir string) []string {
	names := readNames(l.real(dir))
	if l.mixed[dir] && !l.owns(dir) {
		names = slices.DeleteFunc(append(names, readNames(l.upper(dir))...), func(name string) bool {
			_, errno := lstat(l.real(path.Join(dir, name)))
			return errno != 0
		})
	}
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return path.Join(dir, name) == l.dir })
}
