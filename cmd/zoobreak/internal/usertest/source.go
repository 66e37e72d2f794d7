package usertest

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Source is a digest of what the test is built of, and of its testdata. Unlike one of its binary it is the same in any
// directory, and with any toolchain.
func (t *Test) Source() (string, error) {
	b, err := t.build()
	if err != nil {
		return "", err
	}
	data, err := t.testdata()
	if err != nil {
		return "", err
	}
	h := sha256.New()
	sorting.Func(b.packages, func(p, q goPackage) int { return strings.Compare(p.ImportPath, q.ImportPath) })
	for _, p := range b.packages {
		if p.Module == nil { // of Go itself
			continue
		}
		names := p.files()
		if p.ImportPath == t.Path {
			names = slices.Concat(names, p.TestGoFiles, p.XTestGoFiles, p.TestEmbedFiles, p.XTestEmbedFiles, data)
		}
		if err := hashFiles(h, p, names); err != nil {
			return "", err
		}
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:8]), nil
}

func hashFiles(h io.Writer, p goPackage, names []string) error {
	for _, name := range sorting.Sorted(slices.Values(names)) {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		if err != nil {
			return err
		}
		fmt.Fprintln(h, p.ImportPath, filepath.ToSlash(name), len(text))
		h.Write(text)
	}
	return nil
}
