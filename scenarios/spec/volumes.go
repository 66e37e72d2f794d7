package spec

import (
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// volumes are the shared directories of a role, each written as PATH or NAME:PATH, and its bind mounts, written as ./SOURCE:PATH.
type volumes []deploy.Volume

// reserved are the directories that every host has for itself.
var reserved = []string{program.DiskDir, program.TempDir, "/run", "/dev", "/proc", "/sys"}

func (v *volumes) UnmarshalJSON(b []byte) error {
	var entries []string
	if json.Unmarshal(b, &entries) != nil {
		return errors.New("it must be a list of paths, such as [/shared]")
	}
	*v = nil
	taken := slices.Clone(reserved)
	for _, entry := range entries {
		name, at, named := strings.Cut(entry, ":")
		if !named {
			at = entry
		}
		bind := named && (strings.ContainsAny(name, "/~") || strings.HasPrefix(name, "."))
		readOnly := false
		if bind {
			at, readOnly = strings.CutSuffix(at, ":ro")
		}
		if !path.IsAbs(at) || path.Clean(at) == "/" || strings.Contains(at, ":") {
			return fmt.Errorf("%q is not an absolute path such as /shared, or NAME:PATH", entry)
		}
		if bind {
			*v = append(*v, deploy.Volume{Name: name, Path: at, Bind: true, ReadOnly: readOnly})
			continue
		}
		if at = path.Clean(at); !named {
			name = at
		}
		for _, other := range taken {
			if strings.HasPrefix(at+"/", other+"/") || strings.HasPrefix(other+"/", at+"/") {
				return fmt.Errorf("%s overlaps %s, which is another file system", at, other)
			}
		}
		if slices.ContainsFunc(*v, func(other deploy.Volume) bool { return other.Name == name }) {
			return fmt.Errorf("the volume %s is listed twice", name)
		}
		*v, taken = append(*v, deploy.Volume{Name: name, Path: at}), append(taken, at)
	}
	return nil
}

func (v volumes) MarshalJSON() ([]byte, error) {
	var entries []string
	for _, x := range v {
		entry := strings.TrimPrefix(x.Name+":"+x.Path, x.Path+":")
		if x.ReadOnly {
			entry += ":ro"
		}
		entries = append(entries, entry)
	}
	return json.Marshal(entries)
}
