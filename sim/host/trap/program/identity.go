package program

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
	"os"
	"path/filepath"
)

// FileSum is the name of a file and the SHA-256 of its content.
type FileSum struct{ Name, Sum string }

// Identify returns the sums of the executable, and of the regular files that the arguments name, also in a list
// such as a class path.
func (p *Program) Identify() (all []FileSum) {
	names := []string{p.Path}
	for _, arg := range p.Args[1:] {
		names = append(names, filepath.SplitList(arg)...)
	}
	if p.Container != nil {
		return p.identifyMounted(names)
	}
	for _, name := range names {
		if !filepath.IsAbs(name) {
			name = filepath.Join(p.Dir, name)
		}
		if sum, ok := sumOf(name); ok {
			all = append(all, FileSum{filepath.Base(name), sum})
		}
	}
	return all
}

func sumOf(name string) (sum string, ok bool) {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return "", false
	}
	f, err := os.Open(name)
	if err != nil {
		return "", false
	}
	defer f.Close()
	h := sha256.New()
	_, err = io.Copy(h, f)
	return hex.EncodeToString(h.Sum(nil)), err == nil
}
