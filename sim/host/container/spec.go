package container

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
)

// Spec is a container before it starts.
type Spec struct {
	Image *Image
	Root
	// Args are the entrypoint and the command. They are nil if another command runs in their place, as with docker exec.
	Args          []string
	Env           []string // NAME=VALUE; the last of a name counts
	WorkDir, User string
	// Secrets are the values that it gets from outside the scenario's files. Package secret decides which are masked.
	Secrets []secret.Value

	Dirs  []string          // exist, also where the image lacks them
	Tmpfs []string          // directories in memory, which are empty at each start
	Files map[string]string // contents by absolute path
	Modes map[string]uint32 // the permissions of some of those
	// ReadOnly says for each mount point whether it is. The innermost that contains a path counts.
	ReadOnly map[string]bool

	Name     string   // by which reports call it; empty: its role and number
	HostName string   // empty: Name
	Aliases  []string // its other names in the network

	UpdateOrder UpdateOrder // empty unless a Compose service has an update_config

	HasInit    bool           // the program is not process 1
	StopSignal syscall.Signal // as Linux numbers it
	StopGrace  *time.Duration // from that signal to SIGKILL; nil: the default
	Health     *Health        // may be nil
	Ports      []uint16       // it is expected to listen on one of these
	MayFinish  bool           // nothing restarts it after an exit with 0, so it may be a job of the start
	Retries    bool           // its restart policy starts it again after an error
	Repeats    bool           // and also after an exit with 0
	HasPolicy  bool           // it is a service of Compose, where no restart is a policy too
	MaxRetries int            // how often that policy starts it again after an error; 0: without limit
}

// New returns the container that an image describes.
func New(m *Image) (*Spec, error) {
	s := &Spec{
		Image: m, Root: m.Root(), Env: slices.Clone(m.Env), WorkDir: path.Join("/", m.WorkDir), User: m.User,
		Dirs: slices.Clone(m.Volumes), Health: m.Health, Ports: m.Ports, StopSignal: signals["TERM"],
		Files: map[string]string{}, Modes: map[string]uint32{}, ReadOnly: map[string]bool{},
	}
	return s, s.SetStopSignal(m.StopSignal)
}

// SetCommand sets Args by Docker's rules. Nil stands for the image's value, but another entrypoint drops the image's command.
func (s *Spec) SetCommand(entrypoint, command []string) error {
	if entrypoint == nil {
		entrypoint = s.Image.Entrypoint
		if command == nil {
			command = s.Image.Cmd
		}
	}
	if slices.Equal(entrypoint, []string{""}) {
		entrypoint = nil
	}
	s.Args = slices.Concat(entrypoint, command)
	if len(s.Args) == 0 {
		return fmt.Errorf("it needs a command, because the image %s gives it none", s.Image.Name)
	}
	return nil
}

var signals = map[string]syscall.Signal{"HUP": 1, "INT": 2, "QUIT": 3, "ABRT": 6, "KILL": 9, "USR1": 10, "USR2": 12, "TERM": 15, "WINCH": 28, "PWR": 30, "RTMIN+3": 37}

// SetStopSignal takes a name or a number. An empty one changes nothing.
func (s *Spec) SetStopSignal(name string) error {
	signal := signals[strings.TrimPrefix(strings.ToUpper(name), "SIG")]
	if n, err := strconv.ParseUint(name, 10, 6); err == nil {
		signal = syscall.Signal(n)
	}
	if signal != 0 {
		s.StopSignal = signal
	} else if name != "" {
		return fmt.Errorf("the stop signal %q is unknown; give its number", name)
	}
	return nil
}

// MountPoint returns the path, without links, at which something is to be mounted.
func (s *Spec) MountPoint(target string) (string, error) {
	at, err := s.Resolve(target)
	if err == nil && (at == "/" || isKernels(at)) {
		err = fmt.Errorf("nothing can be mounted at %s", at)
	}
	return at, err
}

func isKernels(name string) bool {
	return within(name, "/proc") || within(name, "/sys") || within(name, "/dev")
}

// Mount shows a real file or directory in the container. As in Docker, a missing one is an empty directory. Outer mounts must come first.
func (s *Spec) Mount(source, target string) error {
	if strings.HasSuffix(source, ".sock") {
		return fmt.Errorf("%s is a socket of this machine, which no simulated host can reach", source)
	}
	at, err := s.MountPoint(target)
	if err != nil {
		return err
	}
	resolved, err := filepath.EvalSymlinks(source)
	if errors.Is(err, os.ErrNotExist) {
		s.Dirs = append(slices.Clip(s.Dirs), at)
		return nil
	}
	info, err := os.Stat(source)
	if err != nil {
		return err
	}
	if !info.IsDir() && !info.Mode().IsRegular() || resolved == "/" || isKernels(resolved) && !within(resolved, "/dev/shm") {
		return fmt.Errorf("%s belongs to this machine's kernel, which no simulated host can reach", source)
	}
	s.Binds = append(slices.Clip(s.Binds), Bind{Source: resolved, Target: at})
	s.uncoverVolumes(at)
	return nil
}

// uncoverVolumes shows the image's own files at each VOLUME below a bind mount, where Docker mounts an anonymous volume.
func (s *Spec) uncoverVolumes(bound string) {
	for _, volume := range s.Image.Volumes {
		at, err := s.Resolve(volume)
		own, _ := s.Image.Root().Find(volume)
		if err == nil && own != "" && at != bound && within(at, bound) {
			s.Binds = append(s.Binds, Bind{Source: own, Target: at, isImageVolume: true})
		}
	}
}

// Basic returns the container as a plan with the rule BasicContainers has it.
func (s *Spec) Basic() *Spec {
	basic := *s
	basic.Modes = nil
	basic.Binds = slices.DeleteFunc(slices.Clone(s.Binds), func(b Bind) bool { return b.isImageVolume })
	if s.Health != nil {
		basic.Health = &Health{Args: s.Health.Args, Timeout: s.Health.Timeout}
	}
	return &basic
}

// AddVolume takes a MountPoint. A volume begins with the image's files, also inside a bind mount.
func (s *Spec) AddVolume(at string) {
	s.Dirs = append(slices.Clip(s.Dirs), at)
	own, _ := s.Image.Root().Find(at)
	isBound := slices.ContainsFunc(s.Binds, func(b Bind) bool { return within(at, b.Target) })
	if isBound && own != "" {
		s.Binds = append(slices.Clip(s.Binds), Bind{Source: own, Target: at})
	}
}

// IsReadOnly reports whether a path without symbolic links is in a mount that forbids changes.
func (s *Spec) IsReadOnly(name string) bool {
	for ; path.IsAbs(name) && name != "/"; name = path.Dir(name) {
		if readOnly, isMount := s.ReadOnly[name]; isMount {
			return readOnly
		}
		if slices.Contains(s.Tmpfs, name) || slices.Contains(s.Dirs, name) { // such as a VOLUME below a bind mount
			return false
		}
	}
	return false
}

// ForCommands returns a container with the same files and variables, for commands other than its own.
func (s *Spec) ForCommands() *Spec {
	other := *s
	other.Args, other.Health, other.MayFinish, other.HasInit = nil, nil, false, true
	return &other
}

// HasSecret reports whether it gets a secret from outside the scenario's files, so that findings keep neither its arguments nor
// its payloads. The container may be nil.
func (s *Spec) HasSecret() bool {
	return s != nil && slices.ContainsFunc(s.Secrets, secret.Value.IsOutsideSecret)
}

// Shown returns as much of a command in the container as a finding may have. The container may be nil.
func (s *Spec) Shown(args []string) []string {
	if !s.HasSecret() || len(args) < 2 {
		return args
	}
	return []string{args[0], "..."}
}

// SameFiles reports whether two containers begin with the same files. Nil stands for the real machine.
func SameFiles(a, b *Spec) bool {
	return a == b || a != nil && b != nil && a.Dir == b.Dir && slices.Equal(a.Binds, b.Binds)
}

// Group is the containers of a role: one for each process, or one for all. It is empty for installed programs.
type Group []*Spec

// Of returns the container of a process, which counts from 1, or nil.
func (g Group) Of(instance int) *Spec {
	if len(g) == 0 {
		return nil
	}
	return g[min(max(instance, 1), len(g))-1]
}

// ForCommands is Spec.ForCommands for each.
func (g Group) ForCommands() (others Group) {
	for _, s := range g {
		others = append(others, s.ForCommands())
	}
	return others
}

// NameOf returns the name of a process of a role. One that a deploy has added to a service is named like a further replica.
func (g Group) NameOf(role string, instance int) string {
	switch s := g.Of(instance); {
	case s == nil || s.Name == "":
		return role + strconv.Itoa(instance)
	case instance > len(g):
		return role + "-" + strconv.Itoa(instance)
	default:
		return s.Name
	}
}
