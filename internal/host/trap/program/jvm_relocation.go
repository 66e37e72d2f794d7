package program

import (
	"os"
	"slices"
	"strconv"
	"sync"

	"github.com/zoobreak/zoobreak/internal/host/trap/program/classlist"
)

const fixedArchive, relocatedArchive = "-XX:ArchiveRelocationMode=0", "-XX:ArchiveRelocationMode=1"

// writesToArchive reports whether a JVM may crash unless its archive is relocated. These versions archive an old class with
// subroutines, as in the Byte Buddy of Mockito 4, and rewrite its methods in a read-only region when they link it.
func writesToArchive(j *JVM, a archive) bool {
	const first, last = 17, 20
	return j.version() >= first && j.version() <= last && a.mayHaveSubroutines()
}

// subroutinesSuffix ends the name of the file that keeps that answer, for which each worker would otherwise unpack the jars.
// The name of the archive covers their versions.
const subroutinesSuffix = ".subroutines"

func (a archive) mayHaveSubroutines() bool {
	kept, _ := os.ReadFile(a.file + subroutinesSuffix)
	if has, err := strconv.ParseBool(string(kept)); err == nil {
		return has
	}
	has := slices.ContainsFunc(withManifestJars(a.jars), hasSubroutines)
	_ = writeOnce(a.file+subroutinesSuffix, strconv.AppendBool(nil, has)) // without it the next worker is only slower
	return has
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
