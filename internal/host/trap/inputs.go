//go:build linux && amd64

package trap

import (
	"path"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// opened reports a real file, given by the path that the program sees and by the real one.
func (h *host) opened(name, real string) {
	report := h.guest.config.Opened
	if report == nil || path.Ext(real) == ".jsa" { // each machine makes its own class-data archives, from the JVM and the jars
		return
	}
	if c := h.container(); c != nil {
		if _, isBound := c.Real(name); !isBound {
			name = path.Base(c.Image.Name) + ":" + name
		}
	} else if relative, inProject := strings.CutPrefix(real, h.program.Dir+"/"); inProject {
		name = relative
	}
	report(history.Input{Name: sourceOf(name), Path: sourceOf(real)})
}

// sourceOf returns the module that a file of Python's cache stands for, and any other file as it is. Whether a module is
// read from the cache differs between machines, and so do the cached bytes.
func sourceOf(file string) string {
	dir, cached, isCached := strings.Cut(file, "__pycache__/")
	if !isCached {
		return file
	}
	module, _, _ := strings.Cut(cached, ".")
	return dir + module + ".py"
}
