package readset

import (
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Local has the sums of files and directories by their paths. It is for a hunt that continues in the same place.
type Local map[string]string

// edited replaces the sum of a file that was written during the hunt, because runs may have read either version.
const edited = "edited"

// Add sums the paths that are new, for a hunt that began at an instant. A missing one has an empty sum. It also sums the
// names in the current directory, and beside each file of the project, because the shell and the loader look there too.
func (l Local) Add(paths []string, began time.Time) {
	add := func(path string) {
		if _, known := l[path]; !known {
			l[path] = sumOf(path)
			if editedSince(path, began) {
				l[path] = edited
			}
		}
	}
	dir, _ := os.Getwd() // without it, only the system's directories tell what is installed
	for _, path := range paths {
		if _, known := l[path]; known || isCached(path) {
			continue
		}
		add(path)
		add(dir)
		if isRegular(path) && !isInstalled(path, dir) {
			add(filepath.Dir(path))
		}
	}
}

// Check returns an error that names a path whose sum has changed, by preference a file.
func (l Local) Check() (err error) {
	for _, path := range sorting.Keys(l) {
		if sumOf(path) == l[path] {
			continue
		}
		if info, missing := os.Stat(path); missing != nil || !info.IsDir() {
			return fmt.Errorf("%s has changed", path)
		}
		err = fmt.Errorf("the list of files in %s has changed", path)
	}
	return err
}

// The sums only have to reveal accidents, and a JVM alone reads 150 MB.
var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// sumOf returns "" for a path that cannot be read.
func sumOf(path string) string {
	h := crc32.New(castagnoli)
	write := writeNames
	if isRegular(path) {
		write = writeContent
	}
	if write(h, path) != nil {
		return ""
	}
	return fmt.Sprintf("%08x", h.Sum32())
}

func writeContent(w io.Writer, path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	_, err = io.Copy(w, f)
	return err
}

// IsByproduct reports whether a file changes merely because its project is checked out or tested.
func IsByproduct(path string) bool {
	parts := strings.Split(filepath.ToSlash(path), "/")
	isLog := slices.Contains([]string{".log", ".out", ".err"}, filepath.Ext(path))
	return isLog || slices.Contains(parts, "__pycache__") || slices.Contains(parts, ".git")
}

func writeNames(w io.Writer, dir string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if !IsByproduct(e.Name()) && !ownfiles.Is(dir, e) {
			fmt.Fprint(w, e.Name(), "/")
		}
	}
	return err
}

func isRegular(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// editedSince ignores a time in the future, which comes from another machine's clock.
func editedSince(path string, began time.Time) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir() && info.ModTime().After(began) && info.ModTime().Before(time.Now())
}

// isCached reports whether a file is in zoobreak's cache. The digest of an image or of a build stands for those.
func isCached(path string) bool {
	cache, err := os.UserCacheDir()
	return err == nil && within(path, filepath.Join(cache, "zoobreak"))
}

var systemDirs = []string{"/bin", "/sbin", "/lib", "/lib64", "/usr", "/etc", "/opt", "/nix", "/snap", "/var/cache", "/proc", "/sys", "/run"}

// isInstalled reports whether a file belongs to the machine, and not to the project in a directory.
func isInstalled(path, project string) bool {
	return slices.ContainsFunc(systemDirs, func(dir string) bool {
		return within(path, dir) && !(within(project, dir) && within(path, project))
	})
}

func within(path, dir string) bool {
	below, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(below)
}
