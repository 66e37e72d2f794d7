//go:build linux && (amd64 || arm64)

package trap

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/internal/image"
	"github.com/zoobreak/zoobreak/sim/host/internal/memfile"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/internal/procfs"
)

// specialDirs have files that no file system keeps.
var specialDirs = []string{"/proc", "/sys", "/dev"}

// files is an incarnation's use of its host's storage.
type files struct {
	mounts   []*fs.Mount // the first is at the root
	disk     *fs.Mount   // that one, or nil if the host has no disk
	mirrors  memfile.Set
	fifos    map[inode]*fifo
	watchers []*watcher
	contexts []*aioContext
	mapped   map[string]string // see noteMapped
}

// inode identifies a file of a host.
type inode struct {
	mount  *fs.Mount
	number uint64
}

func (h *host) mount() {
	g, roots := h.guest, []string{"/", program.TempDir, sharedDir, sdkDir, runDir}
	g.forgetVolatile()
	if g.config.Rules.NoRunDirectory {
		roots = roots[:4]
	}
	g.storage.enter(h.container())
	if h.container() != nil {
		roots = append(roots[:1], g.storage.memoryDirs()...)
	}
	installed := h.image()
	installed.Opened, installed.Listed = h.opened, h.listed
	h.mirrors.New = h.newMemory
	for _, root := range roots {
		d, lower, home, key := g.fileSystem(root), *installed, "", h.key.Of(root)
		if root == "/" {
			lower.MountPoints = slices.Concat(roots[1:], specialDirs, lower.MountPoints)
			h.addVolumes(&lower)
		}
		if d == g.storage.disk {
			home, key = path.Base(program.DiskDir), h.key.Of(program.DiskDir)
		}
		d.Overlay(&lower, root, home)
		var m *fs.Mount
		m = d.Mount(fs.Env{
			Root: root, Key: key, Now: h.wallClock, Elapsed: g.kernel.Now, Device: uint64(len(h.mounts)), Permissions: !g.config.Rules.NoPermissionChecks,
			Privileged: h.callerIsRoot, Grows: h.grows, Notify: func(n fs.Notice) { h.notify(m, n) },
		})
		h.mounts = append(h.mounts, m)
	}
	h.mountVolumes()
	if g.storage.disk != nil {
		h.disk = h.mounts[0]
		if dir, below := fs.Below(program.DiskDir, h.program.WorkDir); below {
			g.storage.disk.MkdirAll(dir)
		}
	}
}

// image returns the files that the host has before its programs change any.
func (h *host) image() *image.Image {
	if h.container() != nil {
		return h.containerImage()
	}
	p := h.program
	exposed := h.guest.storage.exposed
	for _, name := range slices.Concat(h.guest.config.Program.Exposed, p.Exposed) {
		exposed[name] = true
	}
	m := &image.Image{Private: []string{program.TempDir, sharedDir, sdkDir}, WorkDir: p.Dir, Exposed: exposed, ListsExposed: p.Dir == program.TempDir}
	m.SetView(p.View)
	if archive := h.guest.config.Program.Archive; archive != "" {
		m.Lend(program.ArchivePath, archive)
	}
	h.guest.config.Program.Archives.Lend(m.Lend)
	if p.IsDump {
		m.HiddenSuffix = ".class"
	}
	if h.rules.SpecialEtcFiles { // they were special files
		m.MountPoints = []string{"/etc/hostname", "/etc/hosts", "/etc/machine-id", "/etc/nsswitch.conf", "/etc/resolv.conf"}
	} else {
		m.Generate("/etc", h.generatedFile)
	}
	files := slices.Concat(h.guest.config.Program.Files, p.Inputs)
	if h.boot != nil {
		files = append(files, h.boot.Files()...)
	}
	for _, f := range files {
		if path.IsAbs(f.Name) {
			m.AddFile(f.Name, f.Content)
		}
	}
	if p.WorkDir != p.View.Simulated(p.Dir) && !within(p.WorkDir, program.DiskDir) {
		m.AddDirectory(p.WorkDir)
	}
	return m
}

// generatedFile returns a file of /etc that describes the simulated host.
func (h *host) generatedFile(name string) ([]byte, bool) {
	if !strings.HasPrefix(name, "/etc/") || !procfs.Covers(name) {
		return nil, false
	}
	content, errno := procfs.View{Host: h.about}.Read(name)
	return content, errno == 0
}

// mountOf returns the file system at which an absolute path begins, or nil for a special file.
func (h *host) mountOf(name string) *fs.Mount {
	for _, m := range h.mounts[1:] {
		if m.Inside(name) {
			return m
		}
	}
	for _, dir := range specialDirs {
		if _, below := fs.Below(dir, name); below {
			return nil
		}
	}
	if h.rules.SpecialEtcFiles && procfs.Covers(path.Clean(name)) {
		return nil
	}
	return h.mounts[0]
}

// grows ends the incarnation with the run, so that the program does not go on to complain of a full disk.
func (h *host) grows(bytes int) bool {
	allowed := h.guest.grows(bytes)
	h.over = h.over || !allowed
	return allowed
}

func (h *host) unmount() {
	for _, m := range h.mounts {
		m.Unmount()
	}
	h.mirrors.Close()
}
