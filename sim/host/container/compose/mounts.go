package compose

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/zoobreak/zoobreak/sim/host/container"
)

// ofEveryHost are mounted in Docker only to make them larger or faster.
var ofEveryHost = []string{"/dev/shm", "/dev/random", "/dev/urandom"}

// mountVolumes returns those that the service shares. Any other volume is only a directory, since all of a container's files are on its disk.
func (c *converter) mountVolumes(spec *container.Spec, s types.ServiceConfig) (shared []Volume, err error) {
	outerFirst := func(a, b types.ServiceVolumeConfig) int { return cmp.Compare(len(a.Target), len(b.Target)) }
	for _, v := range slices.SortedStableFunc(slices.Values(s.Volumes), outerFirst) {
		v = c.withDriver(v)
		if slices.Contains(ofEveryHost, path.Clean(v.Target)) {
			continue
		}
		if v.Volume != nil && v.Volume.NoCopy {
			c.ignored["volumes.volume.nocopy"] = true
		}
		at, err := spec.MountPoint(v.Target)
		switch {
		case err != nil:
		case v.Source == "/dev/null": // it hides a file of the image
			spec.Files[at] = ""
		case c.isShared(v):
			shared = append(shared, Volume{c.share(v), at})
		case v.Type == types.VolumeTypeBind:
			err = spec.Mount(v.Source, at)
		case v.Type == types.VolumeTypeVolume:
			spec.AddVolume(at)
		case v.Type == types.VolumeTypeTmpfs:
			spec.Tmpfs = append(spec.Tmpfs, at)
		default:
			err = fmt.Errorf("the type %s is not simulated", v.Type)
		}
		if err != nil {
			return nil, err
		}
		spec.ReadOnly[at] = v.ReadOnly
		if c.file.Volumes[v.Source].External {
			c.warn("the external volume " + v.Source + " starts without the data that your engine has in it")
		}
	}
	return shared, nil
}

// checkNesting finds a mount that another would hide: a shared volume can contain none, and a tmpfs only files of this machine.
func checkNesting(spec *container.Spec, s types.ServiceConfig, shared []Volume) error {
	for _, v := range s.Volumes {
		at, _ := spec.Resolve(v.Target) // it has been mounted
		contains := func(dir string) bool { return strings.HasPrefix(at, dir+"/") }
		if slices.ContainsFunc(shared, func(outer Volume) bool { return contains(outer.Path) }) {
			return fmt.Errorf("%s is inside a volume that several containers share, which is not simulated", v.Target)
		}
		if v.Type == types.VolumeTypeVolume && slices.ContainsFunc(spec.Tmpfs, contains) {
			return fmt.Errorf("%s is a volume inside a tmpfs, which is not simulated", v.Target)
		}
	}
	return nil
}

func (c *converter) warn(text string) {
	if !slices.Contains(c.warnings, text) {
		c.warnings = append(c.warnings, text)
	}
}

// withDriver returns the bind mount or the tmpfs that the options of a named volume make of it.
func (c *converter) withDriver(v types.ServiceVolumeConfig) types.ServiceVolumeConfig {
	switch options := c.file.Volumes[v.Source].DriverOpts; {
	case slices.Contains(strings.Split(options["o"], ","), "bind"):
		v.Type, v.Source = types.VolumeTypeBind, c.file.RelativePath(options["device"])
	case options["type"] == "tmpfs":
		v.Type = types.VolumeTypeTmpfs
	}
	return v
}

func (c *converter) mountOthers(spec *container.Spec, s types.ServiceConfig) (key string, err error) {
	for _, entry := range s.Tmpfs {
		target, _, _ := strings.Cut(entry, ":")
		if at, err := spec.MountPoint(target); err == nil {
			spec.Tmpfs = append(spec.Tmpfs, at)
		} else if path.Clean(target) != "/dev/shm" {
			return "tmpfs", err
		}
	}
	for _, f := range s.Configs {
		if err := c.mountFile(spec, "/", types.FileReferenceConfig(f), types.FileObjectConfig(c.file.Configs[f.Source])); err != nil {
			return "configs", err
		}
	}
	for _, f := range s.Secrets {
		if err := c.mountFile(spec, "/run/secrets", types.FileReferenceConfig(f), types.FileObjectConfig(c.file.Secrets[f.Source])); err != nil {
			return "secrets", err
		}
	}
	return "", nil
}

// mountFile adds a config or a secret, by default in dir.
func (c *converter) mountFile(spec *container.Spec, dir string, use types.FileReferenceConfig, f types.FileObjectConfig) error {
	target := cmp.Or(use.Target, use.Source)
	if !path.IsAbs(target) {
		target = path.Join(dir, target)
	}
	if f.External {
		return fmt.Errorf("%s is external, so only your engine has it; give it a file", use.Source)
	}
	if f.File == "" {
		spec.Files[target] = cmp.Or(f.Content, c.file.Environment[f.Environment])
		spec.Modes[target] = modeOf(use, spec.Files[target])
		return nil
	}
	if use.Mode != nil { // Compose makes a bind mount too
		c.ignored["mode (of a config or secret with a file)"] = true
	}
	if _, err := os.Stat(f.File); err != nil {
		return err
	}
	return spec.Mount(f.File, target)
}

// modeOf returns the permissions of a config or a secret. By default a script is executable, as in the files of a role.
func modeOf(use types.FileReferenceConfig, content string) uint32 {
	switch {
	case use.Mode != nil:
		return uint32(*use.Mode) & 0o777
	case strings.HasPrefix(content, "#!"):
		return 0o555
	}
	return 0o444
}
