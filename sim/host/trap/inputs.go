//go:build linux && (amd64 || arm64)

package trap

import (
	"os"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
)

// buildTools decide by the times of files what is out of date, which the rule UniformCheckout hides from them.
var buildTools = []string{"make", "gmake", "ninja"}

// opened reports a real file, given by the path that the program sees and by the real one.
func (h *host) opened(name, real string) {
	if tool := path.Base(name); h.program.View != nil && h.rules.UniformCheckout && slices.Contains(buildTools, tool) {
		h.guest.buildTool = tool
	}
	report := h.guest.config.Opened
	if report == nil || path.Ext(real) == ".jsa" { // each machine makes its own class-data archives, from the JVM and the jars
		return
	}
	report(recorded.Input{Name: sourceOf(h.inputName(name, real)), Path: sourceOf(real)})
}

// listed reports a real directory. One more name in it can change a run, although no program opens that file.
func (h *host) listed(name, real string, entries []os.DirEntry) {
	report := h.guest.config.Opened
	if report == nil {
		return
	}
	names := []string{"."}
	for _, e := range entries {
		names = append(names, e.Name())
	}
	report(recorded.Input{Name: h.inputName(name, real), Path: real, Listing: strings.Join(names, "/")})
}

// inputName returns the value of recorded.Input.Name.
func (h *host) inputName(name, real string) string {
	if c := h.container(); c != nil {
		if _, isBound := c.Real(name); !isBound {
			return path.Base(c.Image.Name) + ":" + name
		}
	} else if relative, inProject := strings.CutPrefix(real+"/", h.program.Dir+"/"); inProject {
		return path.Clean(relative)
	}
	return name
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
