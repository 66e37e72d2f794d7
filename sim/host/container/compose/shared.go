package compose

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// Volume is a directory that several containers share. It is on no disk.
type Volume struct{ Name, Path string }

// use is a service's mount of a volume.
type use struct {
	service    string
	containers int
	mount      types.ServiceVolumeConfig
}

func sourceOf(v types.ServiceVolumeConfig) string {
	if v.Volume != nil {
		return path.Join(v.Source, v.Volume.Subpath)
	}
	return path.Clean(v.Source)
}

// setsOwners matches a command line that has nothing but chown and chmod.
var setsOwners = regexp.MustCompile(`^(\S*sh -\w*c )?((\S*/)?ch(own|mod) [^;&|\n]+[;&\s]*)+$`)

// usesOf leaves out a job that only sets owners. Those do not matter here, and it must not cost a server's data its disk.
func (c *converter) usesOf(v types.ServiceVolumeConfig) (all []use) {
	isSame := func(other types.ServiceVolumeConfig) bool { return sourceOf(c.withDriver(other)) == sourceOf(v) }
	for _, s := range c.running {
		if i := slices.IndexFunc(s.Volumes, isSame); i >= 0 && !setsOwners.MatchString(commandLine(s)) {
			all = append(all, use{s.Name, s.GetScale(), s.Volumes[i]})
		}
	}
	return all
}

// isShared reports whether several containers mount a named volume, or a real directory that has nothing for them to read yet.
func (c *converter) isShared(v types.ServiceVolumeConfig) bool {
	if v.Source == "" || v.Type == types.VolumeTypeBind && (strings.HasSuffix(v.Source, ".sock") || !isVacant(v.Source)) {
		return false
	}
	containers, writable := 0, false
	for _, u := range c.usesOf(v) {
		containers += u.containers
		writable = writable || !u.mount.ReadOnly
	}
	return containers > 1 && writable
}

// share warns of a shared volume, and returns its name. The order of its files depends on that, so it has no real path.
func (c *converter) share(v types.ServiceVolumeConfig) string {
	name, uses := sourceOf(v), c.usesOf(v)
	if inProject, ok := strings.CutPrefix(name, c.file.WorkingDir+"/"); ok {
		name = "./" + inProject
	} else if filepath.IsAbs(name) {
		name = uses[0].service + ":" + uses[0].mount.Target
	}
	var services []string
	for _, u := range uses {
		services = append(services, u.service)
	}
	c.warn(fmt.Sprintf("several containers share the volume %s (%s), so it starts empty, and no power loss reaches it; "+
		"if a server keeps its data there, let no other container mount it", name, strings.Join(services, ", ")))
	return name
}

func isVacant(dir string) bool {
	info, err := os.Stat(dir)
	if err != nil || !info.IsDir() {
		return errors.Is(err, os.ErrNotExist)
	}
	entries, err := os.ReadDir(dir)
	return err == nil && !slices.ContainsFunc(entries, func(e os.DirEntry) bool { return !strings.HasPrefix(e.Name(), ".git") })
}
