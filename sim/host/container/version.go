package container

import (
	"os"
	"path"
	"slices"
)

// WithImage returns the same service on another image. What the scenario or Compose has set stays, and what came from the former
// image now comes from this one. The health check and the ports stay too, so that both versions are checked alike.
func (s *Spec) WithImage(m *Image) (*Spec, error) {
	fresh, err := New(m)
	if err != nil {
		return nil, err
	}
	former, _ := New(s.Image) // s was made from it
	c := *s
	c.Image, c.Root, c.Dirs = m, fresh.Root, slices.Concat(s.Dirs, fresh.Dirs)
	c.Env = append(fresh.Env, slices.DeleteFunc(slices.Clone(s.Env), func(entry string) bool { return slices.Contains(former.Env, entry) })...)
	if s.WorkDir == path.Clean(former.WorkDir) {
		c.WorkDir = fresh.WorkDir
	}
	if s.User == former.User {
		c.User = fresh.User
	}
	if s.StopSignal == former.StopSignal {
		c.StopSignal = fresh.StopSignal
	}
	for _, b := range s.Binds {
		if b.isImageVolume {
			continue
		}
		if err := c.Mount(b.Source, b.Target); err != nil {
			return nil, err
		}
	}
	entrypoint := s.Image.Entrypoint
	switch n := len(entrypoint); {
	case slices.Equal(s.Args, slices.Concat(entrypoint, s.Image.Cmd)):
		err = c.SetCommand(nil, nil)
	case len(s.Args) >= n && slices.Equal(s.Args[:n], entrypoint):
		err = c.SetCommand(nil, s.Args[n:])
	}
	return &c, err
}

// UpdateOrder says whether a deploy stops a container before it starts the next.
type UpdateOrder string

// The values, as Compose writes them.
const (
	StopFirst  UpdateOrder = "stop-first"
	StartFirst UpdateOrder = "start-first"
)

// Volumes returns the directories that outlive the container and are no bind mounts, and reports whether all begin empty.
func (s *Spec) Volumes() (dirs []string, areEmpty bool) {
	areEmpty = true
	for _, dir := range s.Dirs {
		at, err := s.Resolve(dir)
		if err != nil || slices.Contains(dirs, at) {
			continue
		}
		dirs = append(dirs, at)
		inImage, _ := s.Image.Root().Find(at)
		entries, _ := os.ReadDir(inImage) // a directory that the image lacks begins empty
		areEmpty = areEmpty && !slices.ContainsFunc(entries, isContent)
	}
	return dirs, areEmpty
}

// isContent is false for an empty file, such as .keep, which only makes a directory exist.
func isContent(e os.DirEntry) bool {
	info, err := e.Info()
	return err != nil || !info.Mode().IsRegular() || info.Size() > 0
}

// IsOtherImage reports whether both are containers, and going from one to the other makes a new container.
func IsOtherImage(a, b *Spec) bool { return a != nil && b != nil && a.Dir != b.Dir }

// MountedDirs returns its volumes and bind mounts, which outlive the container.
func (s *Spec) MountedDirs() (all []string) {
	for _, dir := range s.Dirs {
		if at, err := s.Resolve(dir); err == nil {
			all = append(all, at)
		}
	}
	for _, b := range s.Binds {
		all = append(all, b.Target)
	}
	return all
}
