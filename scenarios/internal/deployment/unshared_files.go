package deployment

import (
	"fmt"
	"path"
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Logs, caches, temporary files and the output of tools are meant to be private, or are read by nobody.
var (
	privateDir  = regexp.MustCompile(`(?i)(^|/)(\.[^/]+|[^/]*cache[^/]*|logs?|te?mp|[^/]*-reports|test-results)/`)
	privateName = regexp.MustCompile(`(?i)^\.|~$|^hs_err|cache|(^|[._-])(logs?|trace|te?mp|stdout|stderr)([._-]|\d|$)|\.(out|err|exec|pyc|class|so|o|jsa|jfr|hprof|dump|dumpstream|prof|gcda|bak)$`)
)

// looksShared takes a path below the project, or else an absolute one.
func looksShared(file string) bool {
	dir, name := path.Split(file)
	return !privateDir.MatchString(dir) && !privateName.MatchString(name)
}

// usedVolume reports whether a process has created anything in a volume.
func (d *Deployment) usedVolume() bool {
	for _, name := range sorting.Keys(d.volumes) {
		if d.volumes[name].WasUsed() {
			return true
		}
	}
	return false
}

// unsharedFiles warns of the first file that several clients have written under one path.
func (d *Deployment) unsharedFiles() []history.Warning {
	var seen []string
	for _, g := range d.clients {
		own := slices.DeleteFunc(g.WrittenFiles(), func(file string) bool { return !looksShared(file) })
		if i := slices.IndexFunc(own, func(file string) bool { _, found := slices.BinarySearch(seen, file); return found }); i >= 0 {
			return []history.Warning{{
				Kind:    warnings.InputSuspect,
				Message: fmt.Sprintf("several clients wrote their own copies of %q: each has its own host, so none saw what another wrote", own[i]),
				Remedy:  "keep shared data in ZooKeeper, or in a server or a volume of a scenario file; keep a private file in /simdisk or /tmp",
			}}
		}
		seen = append(seen, own...)
		sorting.Values(seen)
	}
	return nil
}
