package worker

import (
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/readset"
)

// pathSet has paths of real files and directories.
type pathSet map[string]bool

// addInputs adds what a run has read, and returns the paths that are new. The log may be nil.
func (s pathSet) addInputs(log *history.Log) (added []string) {
	if log == nil {
		return nil
	}
	paths := slices.DeleteFunc(slices.Clone(log.LookedAt), readset.IsByproduct) // a walk of the project sees those too
	for _, in := range log.Inputs {
		paths = append(paths, in.Path)
	}
	for _, path := range paths {
		if len(s) >= manyInputs && !s[path] {
			path = itselfOrParent(path)
		}
		if !s[path] {
			s[path], added = true, append(added, path)
		}
	}
	return added
}

// manyInputs is the size from which a set no longer grows with each missing path. Programs look for random names too.
const manyInputs = 5000

// itselfOrParent replaces a missing path by its directory, whose list of names changes when it appears.
func itselfOrParent(path string) string {
	if _, err := os.Lstat(path); err != nil {
		return filepath.Dir(path)
	}
	return path
}

// inputs has the real files that the workers of a pool have read.
type inputs struct {
	mu    sync.Mutex
	paths pathSet
}

func (p *inputs) add(paths []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.paths == nil {
		p.paths = pathSet{}
	}
	for _, path := range paths {
		p.paths[path] = true
	}
}

// Inputs returns the real files and directories that real processes have read in the runs so far, sorted.
func (p *inputs) Inputs() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return sorting.Keys(p.paths)
}
