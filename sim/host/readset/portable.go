package readset

import (
	"archive/zip"
	"bytes"
	"cmp"
	"fmt"
	"hash/crc32"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Portable has the sums of a project's files, sorted. It is for shards, which run in other directories and on other machines.
type Portable []File

// File is one version of a file.
type File struct {
	Name string `json:"name"` // relative to the project
	Sum  string `json:"sum"`
	// Commit is set for a binary file in an unmodified Git checkout. Each shard may build its own, and few builds are reproducible.
	Commit string `json:"commit,omitempty"`
}

// OfProject sums those of the paths that are not installed software, for a hunt that began at an instant.
func OfProject(dir string, paths []string, began time.Time) (p Portable) {
	commit := sync.OnceValue(func() string { return cleanCommit(dir) })
	for _, path := range paths {
		name, err := filepath.Rel(dir, path)
		if err != nil || isInstalled(path, dir) || isCached(path) || !isRegular(path) {
			continue
		}
		f := File{Name: filepath.ToSlash(name)}
		if editedSince(path, began) {
			f.Sum = edited
		} else if text, isText := readText(path); isText {
			f = OfText(f.Name, text, dir)
		} else {
			f.Sum, f.Commit = sumOfBinary(path), commit()
		}
		p = append(p, f)
	}
	return p.With()
}

// OfText sums a text without the project's directory, which generated files such as those of a virtualenv contain.
func OfText(name string, text []byte, dir string) File {
	return File{Name: name, Sum: fmt.Sprintf("%08x", crc32.Checksum(bytes.ReplaceAll(text, []byte(dir), nil), castagnoli))}
}

func readText(path string) (text []byte, ok bool) {
	const largest = 16 << 20
	if info, err := os.Stat(path); err != nil || info.Size() > largest {
		return nil, false
	}
	text, err := os.ReadFile(path)
	return text, err == nil && bytes.IndexByte(text, 0) < 0
}

// sumOfBinary leaves out the times and the order of a jar's entries.
func sumOfBinary(path string) string {
	if filepath.Ext(path) != ".jar" {
		return sumOf(path)
	}
	jar, err := zip.OpenReader(path)
	if err != nil {
		return sumOf(path)
	}
	defer jar.Close()
	var sum uint32
	for _, f := range jar.File {
		sum += crc32.Update(f.CRC32, castagnoli, []byte(f.Name))
	}
	return fmt.Sprintf("%08x", sum)
}

// cleanCommit returns "" unless Git tracks files in the directory, and no tracked file of the checkout is modified.
func cleanCommit(dir string) string {
	git := func(args ...string) *exec.Cmd { return exec.Command("git", append([]string{"-C", dir}, args...)...) }
	if git("ls-files", "--error-unmatch", ".").Run() != nil || git("diff", "--quiet", "HEAD", "--").Run() != nil {
		return ""
	}
	commit, _ := git("rev-parse", "HEAD").Output() // the diff has shown that there is one
	return strings.TrimSpace(string(commit))
}

// With returns the union with other files.
func (p Portable) With(files ...File) Portable {
	all := slices.Concat(p, files)
	sorting.Func(all, func(a, b File) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Sum, b.Sum), cmp.Compare(a.Commit, b.Commit))
	})
	return slices.Compact(all)
}

// Conflict returns two versions of one file, if there are any.
func (p Portable) Conflict() (one, other File, found bool) {
	for i, a := range p {
		for _, b := range p[i+1:] {
			if a.Name != b.Name {
				break
			}
			if a.Sum != b.Sum && (a.Commit == "" || a.Commit != b.Commit) {
				return a, b, true
			}
		}
	}
	return one, other, false
}
