//go:build linux && (amd64 || arm64)

package trap

import (
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/internal/image"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// addVolumes makes the mount points of the volumes in an image of the root.
func (h *host) addVolumes(root *image.Image) {
	for _, v := range h.guest.config.Volumes {
		at := h.paths().Simulated(v.Path)
		root.MountPoints = append(root.MountPoints, at)
		if parent := path.Dir(at); parent != "/" {
			root.AddDirectory(parent)
		}
	}
}

func (h *host) mountVolumes() {
	for _, v := range h.guest.config.Volumes {
		at := h.paths().Simulated(v.Path)
		var m *fs.Mount
		m = v.Disk.Mount(fs.Env{
			Root: at, Key: h.key.Of(at), Now: h.wallClock, Elapsed: h.guest.kernel.Now, Device: uint64(len(h.mounts)), Permissions: true,
			Grows: h.guest.grows, Notify: func(n fs.Notice) { h.notify(m, n) }, Unlocked: h.changed,
		})
		h.mounts = append(h.mounts, m)
	}
}

func (h *host) isVolume(m *fs.Mount) bool {
	return slices.Contains(h.mounts[len(h.mounts)-len(h.guest.config.Volumes):], m)
}

// volumeLatency draws how long a call takes that names a file of a volume. Without it a host would make all its calls at
// one instant, and no other host could ever come between a check and the change that relies on it.
func (h *host) volumeLatency() int64 {
	const usual, rare = 2 * time.Millisecond, 100 * time.Millisecond
	if h.draw(16) == 0 {
		return 1 + int64(h.draw(uint64(rare)))
	}
	return 1 + int64(h.draw(uint64(usual)))
}
