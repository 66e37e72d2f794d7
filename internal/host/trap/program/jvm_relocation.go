package program

import (
	"os"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/internal/host/trap/program/classlist"
)

const fixedArchive, relocatedArchive = "-XX:ArchiveRelocationMode=0", "-XX:ArchiveRelocationMode=1"

// writesToArchive reports whether a JVM may crash unless its archive is relocated. These versions archive an old class with
// subroutines, as in the Byte Buddy of Mockito 4, and rewrite its methods in a read-only region when they link it.
func writesToArchive(j *JVM, jars []string) bool {
	const first, last = 17, 20
	return j.version() >= first && j.version() <= last && slices.ContainsFunc(withManifestJars(jars), hasSubroutines)
}

var jarSubroutines = struct {
	sync.Mutex
	of map[jarVersion]bool
}{of: map[jarVersion]bool{}}

func hasSubroutines(jar string) bool {
	info, err := os.Stat(jar)
	if err != nil {
		return false
	}
	jarSubroutines.Lock()
	defer jarSubroutines.Unlock()
	version := jarVersion{jar, info.Size(), info.ModTime().UnixNano()}
	if _, known := jarSubroutines.of[version]; !known {
		jarSubroutines.of[version] = classlist.HasSubroutines(jar)
	}
	return jarSubroutines.of[version]
}
