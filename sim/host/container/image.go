package container

import (
	"cmp"
	"path/filepath"
	"slices"
	"time"
)

// Image is an unpacked image. It never changes.
type Image struct {
	Name   string `json:"-"` // as the user wrote it
	Source string `json:"-"` // the full name, or the absolute path
	Dir    string `json:"-"` // its real directory, without links; the files are in RootDir there
	// Digest is that of its configuration, which Docker calls the image ID. It is the same from a registry, an engine and an archive.
	Digest string

	Entrypoint, Cmd, Env      []string
	Shell                     []string // runs a health check that is a command line
	User, WorkDir, StopSignal string
	Volumes                   []string
	Ports                     []uint16 // the exposed ones of TCP
	Health                    *Health

	// Owners has the regular files that are not simply root's. The real files belong to whoever unpacked them.
	Owners map[string]Owner
}

// Owner is what matters of the owner of a file.
type Owner uint8

// The owners.
const (
	OfRoot     Owner = iota
	OfUser           // any other than root
	RunsAsRoot       // root's, with the set-user-ID bit
)

// RootDir is the directory below Image.Dir that has the image's files.
const RootDir = "root"

// Root returns the image's files.
func (m *Image) Root() Root { return Root{Dir: filepath.Join(m.Dir, RootDir)} }

// Health is a command that succeeds inside a container that works.
type Health struct {
	Args    []string
	Timeout time.Duration
	InShell bool // Args begin with DefaultShell, which the image's Shell replaces

	// Docker calls a container unhealthy when Retries checks in a row have failed after StartPeriod, one Interval apart.
	// Retries is 0 for an image that an earlier release has cached: its settings are unknown.
	Retries               int
	Interval, StartPeriod time.Duration
}

// SetLimits replaces those of the settings that are not zero. H may be nil.
func (h *Health) SetLimits(retries int, interval, startPeriod time.Duration) {
	if h != nil {
		h.Retries, h.Interval, h.StartPeriod = cmp.Or(retries, h.Retries), cmp.Or(interval, h.Interval), cmp.Or(startPeriod, h.StartPeriod)
	}
}

// DefaultShell is the Shell of an image that names none.
var DefaultShell = []string{"/bin/sh", "-c"}

// Command returns what the check executes in an image.
func (h *Health) Command(m *Image) []string {
	if !h.InShell || m.Shell == nil {
		return h.Args
	}
	return slices.Concat(m.Shell, h.Args[len(DefaultShell):])
}

// NewHealth reads a health check as images and Compose files give it. It returns nil for one that is turned off.
func NewHealth(test []string, timeout time.Duration) *Health {
	if timeout <= 0 {
		timeout = 30 * time.Second
	}
	h := &Health{Timeout: timeout, Retries: 3, Interval: 30 * time.Second}
	switch {
	case len(test) > 1 && test[0] == "CMD":
		h.Args = test[1:]
	case len(test) > 1 && test[0] == "CMD-SHELL":
		h.Args, h.InShell = slices.Concat(DefaultShell, test[1:]), true
	default:
		return nil
	}
	return h
}
