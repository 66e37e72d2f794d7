package trap

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// The directories that are in memory on every host, beside program.TempDir.
const runDir, sharedDir = "/run", "/dev/shm"

// storage is the file systems of a host. They survive a kill, and only its disk survives a power loss.
type storage struct {
	disk        *fs.Disk            // nil: it has none
	volatile    map[string]*fs.Disk // by the paths at which they are mounted
	exposed     map[string]bool     // the entries of the real /tmp that it sees
	powerLosses uint64              // of the host, when they were last used
	lost        history.FilesLost
	container   *container.Spec // of the latest program, or nil
}

func (g *Guest) install() {
	g.storage = storage{disk: g.config.Machine.Disk, volatile: map[string]*fs.Disk{}, exposed: map[string]bool{}}
	if b := g.config.Budget; b != nil {
		b.AddFiles(g.storage.usage)
	}
	g.InstallFiles()
}

// InstallFiles puts the program's files on the disk, if they belong there. The disk must be empty.
func (g *Guest) InstallFiles() { g.installFiles(g.config.Program.Files) }

func (g *Guest) installFiles(files []program.File) {
	disk := g.config.Machine.Disk
	if disk == nil {
		return
	}
	for _, f := range files {
		if path.IsAbs(f.Name) {
			continue
		}
		perm := uint32(0o644)
		if strings.HasPrefix(f.Content, "#!") {
			perm = 0o755
		}
		if errno := disk.WriteFile(f.Name, []byte(f.Content), perm); errno != 0 {
			g.abort("cannot have the file "+f.Name+": "+errno.Error(), "correct the files of its role")
		}
	}
}

// paths returns how the guest's paths differ from the real ones, or nil.
func (g *Guest) paths() *view.View {
	if g.config.Program.Container != nil {
		return nil
	}
	return g.config.Program.View
}

// RealPath returns the path by which the user knows a file of the guest.
func (g *Guest) RealPath(name string) string { return g.paths().RealText(name) }

// fileSystem returns what is mounted at a path.
func (g *Guest) fileSystem(at string) *fs.Disk {
	s := &g.storage
	if at == "/" && s.disk != nil {
		return s.disk
	}
	if s.volatile[at] == nil {
		s.volatile[at] = fs.New(fs.Config{Mode: fs.Volatile, Key: g.config.Machine.Key})
	}
	return s.volatile[at]
}

// forgetVolatile is called between incarnations.
func (g *Guest) forgetVolatile() {
	s, losses := &g.storage, g.config.Machine.Host.PowerLosses()
	if g.config.Rules.TmpOutlivesPower || g.keepsFiles() && losses != s.powerLosses {
		delete(s.volatile, sharedDir)
	} else if losses != s.powerLosses {
		s.noteLoss()
		clear(s.volatile)
	}
	s.powerLosses = losses
}

// noteLoss remembers a file in memory that looks like data. A temporary one does only if it was synced.
func (s *storage) noteLoss() {
	for _, at := range []string{"/", program.TempDir, runDir, sharedDir} {
		if s.volatile[at] == nil || s.lost.Synced {
			continue
		}
		if file, synced := s.volatile[at].WrittenFile(); synced || file != "" && at == "/" {
			s.lost = history.FilesLost{HasDisk: s.disk != nil, File: path.Join(at, file), Synced: synced}
		}
	}
}

// FilesLost describes the files in memory that a power loss has taken. Its File is empty if there were none.
// A program that syncs files on its disk keeps its data there, so what it had in memory does not count.
func (g *Guest) FilesLost() history.FilesLost {
	if g.storage.lost.HasDisk {
		if _, synced := g.storage.disk.WrittenFile(); synced {
			return history.FilesLost{}
		}
	}
	return g.storage.lost
}

// WrittenFiles returns the files that the guest has written where the user has files too: not on its disk, in a temporary
// directory or in a container. Those below its role's directory are relative to that.
func (g *Guest) WrittenFiles() (files []string) {
	s, p := &g.storage, g.config.Program
	root := cmp.Or(s.disk, s.volatile["/"])
	if root == nil || s.container != nil {
		return nil
	}
	for _, file := range root.WrittenFiles() {
		if root == s.disk && !path.IsAbs(file) {
			continue
		}
		file = path.Join("/", file)
		if !slices.ContainsFunc(p.Files, func(f program.File) bool { return f.Name == file }) {
			files = append(files, strings.TrimPrefix(file, p.View.Simulated(p.Dir)+"/"))
		}
	}
	return files
}

// UnsyncedRename is fs.Disk.UnsyncedRename for the guest's disk, if it has one.
func (g *Guest) UnsyncedRename() string {
	if g.storage.disk == nil {
		return ""
	}
	return g.storage.disk.UnsyncedRename()
}

func (s *storage) usage() (bytes int64) {
	for _, d := range s.volatile {
		bytes += int64(d.Usage())
	}
	if s.disk != nil {
		bytes += int64(s.disk.Usage())
	}
	return bytes
}

// grows reports whether the host's files may take so many more bytes, and ends the run if not.
func (g *Guest) grows(bytes int) bool {
	if g.config.Budget == nil || g.config.Rules.NoResourceLimits {
		return true
	}
	e := g.config.Budget.Write(bytes)
	if e != nil {
		g.abort(e.Error(), e.Remedy)
	}
	return e == nil
}

// TempFile returns the content of a file in the machine's /tmp, or in a container's program.ScratchDir, or nil.
func (g *Guest) TempFile(name string) []byte {
	dir := program.TempDir
	if g.storage.container != nil {
		dir = program.ScratchDir
	}
	content, _ := g.fileSystem(dir).ReadFile(name)
	return content
}

// ChangedFiles lists what the host's programs have made, changed or removed, in the order of paths. It changes nothing about the run.
func (g *Guest) ChangedFiles() (all []fs.Change) {
	if !g.alive && !g.config.Rules.TmpOutlivesPower {
		g.forgetVolatile()
	}
	for _, at := range append([]string{"/"}, g.storage.memoryDirs()...) {
		all = append(all, g.fileSystem(at).Changes()...)
	}
	slices.SortStableFunc(all, func(a, b fs.Change) int { return strings.Compare(a.Path, b.Path) })
	return all
}

// ReadChangedFile returns the content of a regular file that ChangedFiles lists.
func (g *Guest) ReadChangedFile(name string) ([]byte, syscall.Errno) {
	for _, at := range g.storage.memoryDirs() {
		if _, below := fs.Below(at, name); below {
			return g.fileSystem(at).ReadChanged(name)
		}
	}
	return g.fileSystem("/").ReadChanged(name)
}
