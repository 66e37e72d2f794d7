package view

import (
	"bytes"
	"crypto/md5"
	"crypto/sha1"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"hash"
	"hash/crc32"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
)

// ownChecksum matches a field with which a file vouches for the rest of itself.
var ownChecksum = regexp.MustCompile(`(?i)(checksum|crc|crc32|digest|hash|hmac|signature|md5|sha-?\d*)["']?\s*[:=>]\s*["']?[\w+/=:-]*\d[\w+/=:-]{6,}`)

// signatureSuffixes are added to a file's name for its detached signature.
var signatureSuffixes = []string{".asc", ".sig", ".minisig", ".hmac", ".crc"}

// IsSealed reports whether a program could notice another content of a real file: the file has a checksum or a signature beside it,
// or the project has its checksum somewhere. Such a file must be shown as it is.
func (v *View) IsSealed(file string, content []byte) bool {
	if v.ignoresChecksums || isBuildFile(file) {
		return false
	}
	if slices.ContainsFunc(signatureSuffixes, func(suffix string) bool { return exists(file + suffix) }) {
		return true
	}
	sealed, known := v.sealed[file]
	if !known {
		sums := checksumsOf(content)
		sealed = ownChecksum.Match(content) || mentions(path.Dir(file), sums) || mentions(v.Real(v.project), sums)
		v.sealed[file] = sealed
	}
	return sealed
}

// buildFiles are the names and extensions of the files whose paths are always replaced, or a build could miss an edit.
var buildFiles = []string{"Makefile", "CMakeCache.txt", ".mk", ".make", ".d", ".cmake", ".ninja"}

func isBuildFile(file string) bool {
	return slices.Contains(buildFiles, path.Ext(file)) || slices.Contains(buildFiles, path.Base(file))
}

// checksumsOf returns the usual spellings of the usual checksums.
func checksumsOf(content []byte) (all [][]byte) {
	for _, h := range []hash.Hash{md5.New(), sha1.New(), sha256.New(), sha512.New384(), sha512.New()} {
		h.Write(content)
		sum := h.Sum(nil)
		lower := hex.AppendEncode(nil, sum)
		all = append(all, lower, bytes.ToUpper(lower), base64.RawStdEncoding.AppendEncode(nil, sum), sum)
	}
	crc := crc32.ChecksumIEEE(content)
	return append(all, fmt.Appendf(nil, "%08x", crc), fmt.Appendf(nil, "%08d", crc))
}

// mentions reports whether one of the small files in a directory, or just below it, has one of the texts.
func mentions(top string, texts [][]byte) (found bool) {
	const maxDepth, maxFiles, maxSize = 2, 300, 256 << 10
	files := 0
	filepath.WalkDir(top, func(name string, e fs.DirEntry, err error) error { // what cannot be read mentions nothing
		if err != nil {
			return nil
		}
		isFar := strings.Count(name[len(top):], "/") >= maxDepth
		if e.IsDir() && name != top && (isFar || e.Name()[0] == '.' || ownfiles.Is(path.Dir(name), e)) {
			return fs.SkipDir
		}
		if info, err := e.Info(); err != nil || !info.Mode().IsRegular() || info.Size() > maxSize {
			return nil
		}
		content, _ := os.ReadFile(name)
		found = slices.ContainsFunc(texts, func(text []byte) bool { return bytes.Contains(content, text) })
		if files++; found || files == maxFiles {
			return fs.SkipAll
		}
		return nil
	})
	return found
}
