package program

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
)

// ClassDirectories returns the real directories of the class path that have classes, also those that a jar's manifest names.
func (j *JVM) ClassDirectories() []string {
	return slices.DeleteFunc(withManifestJars(j.realClassPath()), func(entry string) bool { return !hasClasses(entry) })
}

// realClassPath returns the real paths of its entries, which need not exist.
func (j *JVM) realClassPath() (entries []string) {
	for _, entry := range filepath.SplitList(cmp.Or(j.userClassPath(), ".")) {
		if real := j.realFile(cmp.Or(entry, ".")); real != "" {
			entries = append(entries, real)
		}
	}
	return entries
}

// HasClass reports whether a real directory has a class such as org.example.Gate.
func HasClass(dir, class string) bool {
	return ownfiles.Exists(filepath.Join(dir, strings.ReplaceAll(class, ".", "/")+".class"))
}

// hasClasses is false for a jar, and for a directory of settings. It searches only the beginning of a large one.
func hasClasses(dir string) (found bool) {
	const maxEntries = 10_000
	entries := 0
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, _ error) error { // it skips what cannot be read
		entries++
		found = filepath.Ext(name) == ".class"
		if found || entries > maxEntries {
			return fs.SkipAll
		}
		return nil
	})
	return found
}
