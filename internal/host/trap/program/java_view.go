package program

import (
	"fmt"
	"io"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/zoobreak/zoobreak/internal/host/view"
)

// An archive records the paths and the times of its jars, so that of a program with a View is dumped on a simulated host.

// ArchivePath is where such a program finds its archive.
const ArchivePath = view.Root + "/classes.jsa"

// IsSimulated reports whether the archive needs Dump in place of Make.
func (a *Archive) IsSimulated() bool { return a.view != nil }

// Dump is Make. Run runs a program on a simulated host, and returns the content of a file in its TempDir, or nil if it fails.
func (a *Archive) Dump(lists [][]byte, run func(p *Program, result string) []byte) error {
	const list, result = view.Root + "/classes", "classes.jsa"
	dump := &Program{Path: a.java, Dir: a.dir, WorkDir: a.dir, View: a.view}
	dump.Inputs = []File{{Name: list, Content: string(mergeClassLists(lists))}}
	dump.Args = []string{a.java, "-Xshare:dump", "-XX:+UseSerialGC", "-Xmx1g", "-XX:-UsePerfData", quiet,
		"-XX:SharedClassListFile=" + list, "-XX:SharedArchiveFile=" + path.Join(TempDir, result)}
	if a.classPath != "" {
		dump.Args = append(dump.Args, "-cp", a.classPath)
	}
	dump.Exposed = exposed(dump.Args, a.dir)
	content := run(dump, result)
	pruneArchives(filepath.Dir(a.file))
	return writeOnce(a.file, content)
}

// describeJars identifies jars, and all that their manifests name. The JVM checks only their sizes and simulated times, which
// two builds can share, so the archive's name must keep it from running the classes of the earlier one.
func describeJars(w io.Writer, v *view.View, jars []string) {
	for i := 0; i < len(jars); i++ {
		info, err := os.Stat(jars[i])
		if err != nil {
			continue
		}
		fmt.Fprintln(w, v.Simulated(jars[i]), info.Size(), info.ModTime().UnixNano())
		fmt.Fprint(w, v.Identify(realPath(jars[i]), info))
		for _, name := range cachedClassPath(jars[i]) {
			u, err := url.Parse(name)
			if err != nil {
				continue
			}
			if !filepath.IsAbs(u.Path) {
				u.Path = filepath.Join(filepath.Dir(jars[i]), u.Path)
			}
			if !slices.Contains(jars, u.Path) {
				jars = append(jars, u.Path)
			}
		}
	}
}
