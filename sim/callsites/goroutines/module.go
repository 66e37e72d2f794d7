package goroutines

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"

	"github.com/zoobreak/zoobreak/history"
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

// ModuleAt returns the main module of a program that runs in a directory.
func ModuleAt(path, dir string) Module { return Module{Path: path, Dir: rootAbove(dir)} }

// IsThere reports whether the directory has that very module.
func (m Module) IsThere() bool { return m.Path != "" && m.Dir != "" && moduleIn(m.Dir) == m.Path }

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
	if f.Origin == history.InStandard && m.Path != simulator && strings.HasPrefix(f.File, m.Path+"/") && m.Path != "" {
		f.Origin = history.InLibrary // under -trimpath, a module without a dot in its path looks like the standard library
	}
	if f.Origin != history.InLibrary || !strings.HasSuffix(f.File, ".go") {
		return f.Origin == history.InTest
	}
	if strings.HasPrefix(path.Base(f.File), "_") || strings.HasSuffix(f.File, ".pb.go") || m.isOfAnother(f.File) {
		return false
	}
	if m.Path == simulator {
		return strings.HasPrefix(f.Package, simulator+"/examples/")
	}
	pkg := strings.ReplaceAll(f.Package, "%2e", ".") // a symbol escapes the dots in the last element
	return pkg == "main" || pkg == m.Path || strings.HasPrefix(pkg, m.Path+"/")
}

// isOfAnother reports whether a file belongs to a dependency. Its package does not tell: an inlined closure is named after its caller.
func (m Module) isOfAnother(file string) bool {
	if strings.Contains(file, "@v") { // in the module cache, or with -trimpath
		return true
	}
	if !filepath.IsAbs(file) {
		return m.Path != "" && !strings.HasPrefix(file, m.Path+"/") && !strings.HasPrefix(file, "./")
	}
	root := rootAbove(filepath.Dir(file))
	if root == "" {
		return false
	}
	other := moduleIn(root)
	return strings.HasPrefix(file, filepath.ToSlash(root)+"/vendor/") || m.Path != "" && other != "" && other != m.Path
}

var moduleLine = regexp.MustCompile(`(?m)^module\s+"?([^\s"]+)`)

// moduleIn returns the path of the module in a directory, or "".
func moduleIn(dir string) string {
	text, _ := os.ReadFile(filepath.Join(dir, "go.mod")) // a file that cannot be read has no such line
	if m := moduleLine.FindSubmatch(text); m != nil {
		return string(m[1])
	}
	return ""
}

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
