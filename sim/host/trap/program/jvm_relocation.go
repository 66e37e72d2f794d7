package program

import (
	"os"
	"sync"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/classlist"
)

const fixedArchive, relocatedArchive = "-XX:ArchiveRelocationMode=0", "-XX:ArchiveRelocationMode=1"

// writesToArchive reports whether a JVM may crash unless its archive is relocated. These versions archive an old class with
// subroutines, as in the Byte Buddy of Mockito 4, and rewrite its methods in a read-only region when they link it.
func writesToArchive(j *JVM, a archive) bool {
	const first, last = 17, 20
	return j.version() >= first && j.version() <= last && a.mayHaveSubroutines()
}

// subroutinesSuffix ends the name of the file that keeps the answer of mayHaveSubroutines.
const subroutinesSuffix = ".subroutines"

func (a archive) mayHaveSubroutines() bool {
	return searchJarsOnce(a.file+subroutinesSuffix, withManifestJars(a.jars), hasSubroutines)
}

var jarSubroutines = struct {
	sync.Mutex
	of map[jarVersion]bool
}{of: map[jarVersion]bool{}}

func hasSubroutines(jar string) (bool, error) {
	info, err := os.Stat(jar)
	if err != nil || info.IsDir() { // a manifest may name anything
		return false, nil
	}
	jarSubroutines.Lock()
	defer jarSubroutines.Unlock()
	version := jarVersion{jar, info.Size(), info.ModTime().UnixNano()}
	has, known := jarSubroutines.of[version]
	if !known {
		if has, err = classlist.HasSubroutines(jar); err == nil {
			jarSubroutines.of[version] = has
		}
	}
	return has, err
}
