package callsites

import (
	"os"
	"path"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
)

// simulator is the path of this module.
const simulator = "github.com/zoobreak/zoobreak"

// Module is the user's Go module.
type Module struct {
	Path string // empty if the binary does not say
	Dir  string // empty if it is not known
}

// MainModule returns that of the running binary. Its directory is the one with a go.mod at or above the working
// directory, in which go test runs.
func MainModule() (m Module) {
	if info, ok := debug.ReadBuildInfo(); ok {
		m.Path = info.Main.Path
	}
	if dir, err := os.Getwd(); err == nil {
		m.Dir = rootAbove(dir)
	}
	return m
}

func rootAbove(dir string) string {
	for ; ; dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
		if dir == filepath.Dir(dir) {
			return ""
		}
	}
}

// has reports whether a frame is the user's. Of zoobreak's own module only tests and examples are.
func (m Module) has(f history.Site) bool {
	if f.Origin != history.InLibrary || !strings.HasSuffix(f.File, ".go") {
		return f.Origin == history.InTest
	}
	if strings.HasPrefix(path.Base(f.File), "_") || strings.HasSuffix(f.File, ".pb.go") || isDownloaded(f.File) {
		return false
	}
	if m.Path == simulator {
		return strings.HasPrefix(f.Package, simulator+"/examples/")
	}
	return f.Package == "main" || f.Package == m.Path || strings.HasPrefix(f.Package, m.Path+"/")
}

// isDownloaded reports whether a file is in the module cache. Its package does not tell: an inlined closure is named after its caller.
func isDownloaded(file string) bool { return strings.Contains(file, "@v") }

// locate returns the path of a frame's file from the root of its module, and where to read it.
func (m Module) locate(file string) (relative, real string) {
	if !filepath.IsAbs(file) { // built with -trimpath
		relative = strings.TrimPrefix(file, m.Path+"/")
		return relative, filepath.Join(m.Dir, relative)
	}
	relative, err := filepath.Rel(rootAbove(filepath.Dir(file)), file)
	if err != nil {
		return path.Base(file), file
	}
	return filepath.ToSlash(relative), file
}

// excerpt returns the source around a line. It has no text if the file cannot be read.
func excerpt(l recorded.Line, file string) recorded.Excerpt {
	const margin = 5
	x := recorded.Excerpt{Around: l, First: max(1, l.Number-margin)}
	source, err := os.ReadFile(file)
	lines := strings.Split(strings.TrimRight(strings.ReplaceAll(string(source), "\r\n", "\n"), "\n"), "\n")
	if err == nil && l.Number <= len(lines) {
		x.Text = lines[x.First-1 : min(len(lines), l.Number+margin)]
	}
	return x
}
