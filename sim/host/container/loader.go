package container

import (
	"bytes"
	"crypto/sha256"
	"debug/elf"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// The real kernel opens one file by itself when it executes a binary: the loader that PT_INTERP names. That would be the real
// machine's. So it gets a copy of the binary in which that header points to another path, appended to the file. The header's
// address stays, so the program still sees the original name.
//
// The real working directory of a container's processes is Image.Dir, and the kernel gets paths relative to it. They end up on
// the program's stack, whose layout must not depend on where the cache is.

// copiesDir is the directory below Image.Dir that has the copies, each as KEY/PATH.
const copiesDir = "exec"

// Loader is the dynamic loader that a binary asks for.
type Loader struct {
	Path   string // empty: the binary is static
	header int    // the offset of PT_INTERP
}

var errFormat = errors.New("it is no executable for " + abi.Machine)

// LoaderOf reads the headers of a binary.
func LoaderOf(file io.ReaderAt) (Loader, error) {
	const headerSize, entrySize, maxPath = 64, 56, 4096
	var h elf.Header64
	err := binary.Read(io.NewSectionReader(file, 0, headerSize), binary.LittleEndian, &h)
	if err != nil || string(h.Ident[:4]) != elf.ELFMAG || elf.Machine(h.Machine) != abi.ELFMachine || h.Phentsize != entrySize || h.Phoff >= 1<<31 {
		return Loader{}, errFormat
	}
	entries := make([]elf.Prog64, h.Phnum)
	if binary.Read(io.NewSectionReader(file, int64(h.Phoff), int64(h.Phnum)*entrySize), binary.LittleEndian, entries) != nil {
		return Loader{}, errFormat
	}
	i := slices.IndexFunc(entries, func(e elf.Prog64) bool { return elf.ProgType(e.Type) == elf.PT_INTERP })
	if i < 0 {
		return Loader{}, nil
	}
	text := make([]byte, min(entries[i].Filesz, maxPath))
	n, _ := file.ReadAt(text, int64(min(entries[i].Off, 1<<62)))
	name, _, ends := strings.Cut(string(text[:n]), "\x00")
	if name == "" || !ends {
		return Loader{}, errFormat
	}
	return Loader{name, int(h.Phoff) + i*entrySize}, nil
}

// Replace changes the content of that binary, so that the kernel starts another loader.
func (l Loader) Replace(content []byte, loader string) []byte {
	const offsetField, sizeField = 8, 32
	binary.LittleEndian.PutUint64(content[l.header+offsetField:], uint64(len(content)))
	binary.LittleEndian.PutUint64(content[l.header+sizeField:], uint64(len(loader)+1))
	return append(append(content, loader...), 0)
}

// ForKernel returns the path by which the kernel is given a real file.
func (m *Image) ForKernel(file string) string { return strings.TrimPrefix(file, m.Dir+"/") }

// Copy returns the path for the kernel of a copy of a real binary with another loader. Name is its path in the container.
func (m *Image) Copy(file, name string, l Loader, loader string) (string, error) {
	key := sha256.Sum256([]byte(m.ForKernel(file) + "\x00" + loader))
	copied := filepath.Join(m.Dir, copiesDir, fmt.Sprintf("%x", key[:8]), name)
	original, err := os.Stat(file)
	if err != nil {
		return "", err
	}
	// A binary in a bind mount may have been rebuilt, and reproducible builds give each the same round time.
	old, err := os.Stat(copied)
	seemsCurrent := err == nil && old.ModTime().Equal(original.ModTime()) && old.Size() == original.Size()+int64(len(loader))+1
	if seemsCurrent && (within(file, m.Dir) || original.ModTime().Nanosecond() != 0) {
		return m.ForKernel(copied), nil
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	content = l.Replace(content, loader)
	if kept, _ := os.ReadFile(copied); seemsCurrent && bytes.Equal(kept, content) {
		return m.ForKernel(copied), nil
	}
	return m.ForKernel(copied), writeExecutable(copied, content, original)
}

// writeExecutable is atomic, because several workers may make the same copy.
func writeExecutable(name string, content []byte, like os.FileInfo) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(name), ".partial")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	_, err = f.Write(content)
	if err = errors.Join(err, f.Chmod(0o755), f.Close(), os.Chtimes(f.Name(), like.ModTime(), like.ModTime())); err != nil {
		return err
	}
	return os.Rename(f.Name(), name)
}

// Inside returns the path in the container of a real file that a process has mapped.
func (s *Spec) Inside(file string) string {
	file = strings.TrimSuffix(file, " (deleted)") // another worker has made the same copy
	if rest, ok := strings.CutPrefix(file, s.Image.Dir+"/"+copiesDir+"/"); ok {
		_, name, _ := strings.Cut(rest, "/")
		return "/" + name
	}
	if within(file, s.Dir) {
		return file[len(s.Dir):]
	}
	for _, b := range slices.Backward(s.Binds) {
		if within(file, b.Source) {
			return b.Target + file[len(b.Source):]
		}
	}
	return file
}
