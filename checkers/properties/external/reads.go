package external

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// reads collects the files on which a checker depends: its sources, what those import, and the data that they load.
type reads struct {
	mu      sync.Mutex
	written map[string]bool // has every path that the checker has named
	pending []string        // those that files has not looked at yet
	regular []string
}

func (r *reads) note(path string, writes bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	before, known := r.written[path]
	if !known {
		r.pending = append(r.pending, path)
	}
	r.written[path] = before || writes
}

// files returns the regular files that the checker has opened or examined, and not written. Python opens no source whose
// bytecode is up to date.
func (r *reads) files() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, path := range r.pending {
		if r.written[path] || isVolatile(path) {
			continue
		}
		resolved, err := filepath.EvalSymlinks(path)
		if info, missing := os.Stat(resolved); err == nil && missing == nil && info.Mode().IsRegular() && !isVolatile(resolved) {
			r.regular = append(r.regular, resolved)
		}
	}
	r.pending = nil
	return slices.Clone(r.regular)
}

// isVolatile reports whether a file describes running processes. Each JVM looks at the counters of all others.
func isVolatile(path string) bool {
	below := func(dir string) bool { return strings.HasPrefix(path, dir) }
	return slices.ContainsFunc([]string{"/proc/", "/sys/", "/dev/"}, below) || strings.Contains(path, "/hsperfdata_")
}
