package spec

import (
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// surge describes both versions of a role for the deploys that start the next instance first. Dir is the directory of the file.
func (r role) surge(dir string) deploy.Surge {
	converted := r.convert(dir)
	s := deploy.Surge{HasState: len(r.Volumes) > 0 || r.asksForDisk || converted.Disk && r.containers == nil}
	if converted.Disk {
		s.OwnDirs = []string{program.DiskDir}
	}
	for c := converted.Command; c != nil; c = c.Previous {
		s.IsNumbered = s.IsNumbered || namesInstance(c)
		s.HasInitialData = s.HasInitialData || beginsOnDisk(c)
		for _, spec := range c.Containers {
			r.addContainer(&s, spec)
		}
	}
	s.IsNumbered = s.IsNumbered || slices.ContainsFunc(r.Init, hasInstanceVariable)
	return s
}

func (r role) addContainer(s *deploy.Surge, c *container.Spec) {
	dirs, areEmpty := c.Volumes()
	for _, dir := range dirs {
		isShared := slices.ContainsFunc(r.Volumes, func(v deploy.Volume) bool { return v.Path == dir })
		if !isShared && !slices.Contains(s.OwnDirs, dir) {
			s.OwnDirs = append(s.OwnDirs, dir)
		}
	}
	s.Order, s.IsService = c.UpdateOrder, c.Name != ""
	s.HasState = s.HasState || len(dirs) > 0
	s.HasInitialData = s.HasInitialData || !areEmpty
}

func hasInstanceVariable(text string) bool { return strings.Contains(text, "ZOOBREAK_INSTANCE") }

func namesInstance(c *scenarios.Command) bool {
	texts := slices.Concat(c.Args, c.Env, []string{c.Dir})
	texts = slices.AppendSeq(slices.AppendSeq(texts, maps.Keys(c.Files)), maps.Values(c.Files))
	return slices.ContainsFunc(texts, hasInstanceVariable)
}

// beginsOnDisk reports whether a command has initial files on its disk, or works in a directory below that.
func beginsOnDisk(c *scenarios.Command) bool {
	return strings.HasPrefix(c.Dir, program.DiskDir+"/") || slices.ContainsFunc(slices.Sorted(maps.Keys(c.Files)), program.OnDisk)
}
