package view

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// The fixed paths.
const (
	Root = "/simhost"
	Home = Root + "/home"
	// Commands has a link for each command that the user's PATH finds, and the rest of the programs' PATH does not.
	Commands = Root + "/bin"

	otherDir = Root + "/dir"
	// uniformProject is the project's path in a uniform view. _N is the Nth real directory above it.
	uniformProject = Root + "/_8/_7/_6/_5/_4/_3/_2/_1/_project"
)

// Config describes the real machine.
type Config struct {
	Project    string // empty: the current directory
	Home, Path string // the user's variables
	// Relative are paths that the user gave relative to Project. They move with it, even if they lead out of it.
	Relative []string
	// Others are more directories whose paths differ between users, such as the temporary ones of a Go test.
	Others []string

	Date  time.Time          // at which the run begins
	Saved *recorded.Checkout // that of a saved plan, or nil
	// EditsKeepPath shows the saved PATH even if an edit has ruled out an exact replay.
	EditsKeepPath bool
	// Uniform gives every project the same name and PATH, and all its files the same time and mode, as engine 8 did.
	Uniform bool
	// IgnoresChecksums makes IsSealed false for every file, as it was in engine 9.
	IgnoresChecksums bool
	// DatesCachedJars shows when a build tool has downloaded each jar, as engine 12 did.
	DatesCachedJars bool
}

// View maps the paths of simulated hosts to real ones, and back. A nil View maps each path to itself.
// It is not safe for concurrent use.
type View struct {
	// mounts say which real directory each fixed one shows. Inner ones come first.
	mounts []mapping
	// moved are the real directories that programs know only by a fixed path. Inner ones come first. A directory above the
	// project is among them only if it belongs to the project, because /opt/jdk does not move with /opt/project.
	moved []mapping

	uniform, datesCachedJars bool
	// project is its simulated path, and outermost the first directory of that below Root.
	project, outermost string
	checkout
	isReadOnlyCopy func() bool
	libraries      map[string]Attributes // the real ones of the directories that libraryOf has returned

	ignoresChecksums bool
	sealed           map[string]bool // the results of IsSealed

	shownPath string   // the PATH of programs, after Commands
	shownDirs []string // its real directories
	path      []string // those of the user's PATH
	commands  map[string][]string
	reached   []string // the real files with the name of such a command that programs have found
	printed   []string // the directories of shownPath that programs have printed
	prefixes  []string // the real directories above those of the linked commands, in the order of their first use
}

type mapping struct {
	simulated string
	real      string // empty: the directory is empty
}

// New returns the view of a project.
func New(c Config) *View {
	v := &View{uniform: c.Uniform, commands: map[string][]string{}, libraries: map[string]Attributes{}}
	v.ignoresChecksums, v.sealed = c.IgnoresChecksums, map[string]bool{}
	v.datesCachedJars = c.DatesCachedJars
	project, _ := filepath.Abs(c.Project) // without a current directory no program starts
	if !path.IsAbs(c.Home) {
		c.Home = ""
	}
	v.project = c.simulatedProject(resolve(project))
	v.outermost = path.Join(Root, strings.Split(v.project, "/")[2])
	if !isShared(resolve(project)) {
		v.addProject(project, resolve(c.Home))
		for _, name := range c.Relative {
			if at := path.Join(v.project, name); Within(at, v.outermost) && !Within(at, v.project) {
				v.move(at, v.Real(at))
			}
		}
	}
	v.mount(Home, c.Home)
	for i, dir := range c.Others {
		v.mount(fmt.Sprint(otherDir, i+1), dir)
	}
	sorting.Stable(v.moved, func(a, b mapping) int { return len(b.real) - len(a.real) })
	if !c.Uniform {
		v.isReadOnlyCopy = sync.OnceValue(func() bool { return isMostlyReadOnly(project) })
		v.shiftDays, v.seen = shiftFor(c.Date), map[string]*seenFile{}
		if c.Saved != nil {
			v.restore(c.Saved)
		}
	}
	v.setPath(c, project)
	return v
}

// IsUniform reports whether the view was made with Config.Uniform.
func (v *View) IsUniform() bool { return v.uniform }

// simulatedProject returns a path with a name for each real directory down to the project, so that ../lib works even if a
// program computes that path itself. The project's own directories keep their names, which may be those of packages. The others
// get a short one, because the path of a Unix socket has room for 107 bytes.
func (c Config) simulatedProject(dir string) string {
	const maxAbove = 8
	switch {
	case c.Uniform:
		return uniformProject
	case c.Saved != nil:
		return path.Join(Root, c.Saved.Dir)
	case isShared(dir):
		return path.Join(Root, recorded.Unnamed, recorded.Unnamed)
	}
	top, below := topOf(dir, resolve(c.Home)), ""
	for level := 0; dir != "/"; level, dir = level+1, path.Dir(dir) {
		if Within(dir, top) || exists(path.Join(dir, "__init__.py")) {
			below = path.Join(strings.ToValidUTF8(path.Base(dir), "_"), below)
		} else if level < maxAbove {
			below = path.Join(recorded.Unnamed, below)
		}
	}
	return path.Join(Root, recorded.Unnamed, below)
}

func (v *View) mount(at, dir string) {
	real := resolve(dir)
	v.mounts = append(v.mounts, mapping{at, real})
	if real != "" {
		v.move(at, real)
		v.move(at, path.Clean(dir))
	}
}

func (v *View) move(at, dir string) {
	if !isShared(dir) && !slices.ContainsFunc(v.moved, func(m mapping) bool { return m.real == dir }) {
		v.moved = append(v.moved, mapping{at, dir})
	}
}

func (v *View) addProject(project, home string) {
	v.mount(v.project, project)
	dir := resolve(project)
	top := topOf(dir, home)
	for at := path.Dir(v.project); at != Root; at = path.Dir(at) {
		dir = path.Dir(dir)
		v.mounts = append(v.mounts, mapping{at, dir})
		if Within(dir, top) {
			v.move(at, dir)
		}
	}
}

// The entries by which the top directory of a project is recognized.
var (
	repositoryMarks = []string{".git", ".hg", ".jj"}
	buildMarks      = []string{
		"go.mod", "Cargo.toml", "package.json", "pom.xml", "settings.gradle", "settings.gradle.kts", "pyproject.toml", ".venv", "venv",
	}
)

// topOf returns the repository that a directory is in, or else the outermost directory with a build file, or else itself.
func topOf(dir, home string) string {
	top := dir
	for ; !isShared(dir) && !Within(home, dir); dir = path.Dir(dir) {
		has := func(name string) bool { return exists(path.Join(dir, name)) }
		if slices.ContainsFunc(repositoryMarks, has) {
			return dir
		}
		if slices.ContainsFunc(buildMarks, has) {
			top = dir
		}
	}
	return top
}

var sharedDirs = []string{
	"/", "/bin", "/dev", "/dev/shm", "/etc", "/home", "/lib", "/opt", "/run", "/sbin", "/tmp", "/usr", "/usr/bin", "/usr/lib",
	"/usr/local", "/usr/local/bin", "/usr/sbin", "/usr/share", "/var", "/var/lib", "/var/tmp",
}

// isShared reports whether a directory belongs to the whole machine, and so must keep its path.
func isShared(dir string) bool {
	return !path.IsAbs(dir) || slices.Contains(sharedDirs, dir) || Within(dir, "/proc") || Within(dir, "/sys")
}

// Within reports whether a clean path is a directory other than the root, or is below it.
func Within(name, dir string) bool {
	rest, below := strings.CutPrefix(name, dir)
	return below && (rest == "" || rest[0] == '/')
}

// resolve returns an absolute path without links, or "" if there is no such file.
func resolve(name string) string {
	if !path.IsAbs(name) {
		return ""
	}
	resolved, _ := filepath.EvalSymlinks(name)
	return resolved
}

func exists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}

// Dirs returns the fixed directories. They exist whatever the real machine has.
func (v *View) Dirs() []string {
	all := []string{Commands}
	for _, m := range v.mounts {
		all = append(all, m.simulated)
	}
	return all
}

// Real returns the real path for a clean absolute one of a simulated host, or "" if it has none.
func (v *View) Real(name string) string {
	if v == nil || !Within(name, Root) {
		return name
	}
	for _, m := range v.mounts {
		if m.real != "" && Within(name, m.simulated) {
			return path.Join(m.real, name[len(m.simulated):])
		}
	}
	return ""
}

// Simulated returns the path by which programs know a real file.
func (v *View) Simulated(file string) string {
	if v == nil {
		return file
	}
	for _, m := range v.moved {
		if Within(file, m.real) {
			return m.simulated + file[len(m.real):]
		}
	}
	return file
}

// Redirect returns the path to resolve for an absolute one that a program names. The real path of a moved directory then
// behaves like a bind mount. As a link, it would not be entered by find, tar or cp -r.
func (v *View) Redirect(name string) string {
	if v != nil && Within(name, Root) {
		return v.besideCommands(name)
	}
	return v.Simulated(name)
}

// Link returns the target of a symbolic link that only simulated hosts have, or "". Every other entry for a moved directory,
// such as that in its parent, is a link to it, so a file that is written by one path can be read by the other.
func (v *View) Link(name string) string {
	if v == nil {
		return ""
	}
	if command, ok := strings.CutPrefix(name, Commands+"/"); ok {
		return v.commandLink(command)
	}
	if slices.ContainsFunc(v.mounts, func(m mapping) bool { return m.simulated == name }) {
		return ""
	}
	file := v.Real(name)
	for _, m := range v.moved {
		if m.real == file && m.simulated != name {
			return m.simulated
		}
	}
	// A path that has gone up to the root must come down in the host's own /proc, /dev and /tmp.
	if file != name && (path.Dir(file) == "/" || path.Dir(file) == "/dev") && exists(file) {
		return file
	}
	return ""
}

// Target translates the target of the real symbolic link that a host sees at a path.
func (v *View) Target(name, target string) string {
	if v == nil || path.IsAbs(target) {
		return v.Simulated(target)
	}
	meant := path.Join(path.Dir(v.Real(name)), target)
	if v.Real(path.Join(path.Dir(name), target)) != meant { // it leads out of a directory whose parents are not shown
		return v.Simulated(meant)
	}
	return target
}
