package program

import (
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"

	"github.com/zoobreak/zoobreak/sim/host/view"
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
// Their real times are left out, because a build or a new checkout changes those of equal jars.
func describeJars(w io.Writer, v *view.View, jars []string) {
	for _, jar := range withManifestJars(jars) {
		if info, err := os.Stat(jar); err == nil {
			fmt.Fprintln(w, v.Simulated(jar), info.Size())
			fmt.Fprint(w, v.Identify(realPath(jar), info))
		}
	}
}
