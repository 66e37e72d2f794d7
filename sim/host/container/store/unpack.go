package store

import (
	"archive/tar"
	"bufio"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/zoobreak/zoobreak/sim/host/container"
)

// unpacker applies layers to a directory, the lowest first. The links in a path are followed as the container would follow
// them. Each change then goes through an os.Root, which refuses whatever would still leave the directory.
type unpacker struct {
	store      Store
	root       *os.Root
	view       container.Root
	skipsLinks bool // symbolic ones, for a directory that is read without that care
	owners     map[string]container.Owner
	written    map[string]bool // by the current layer, with the directories above; its whiteouts spare these
	bytes      int64
	entries    int
}

var errDamaged = errors.New("it is damaged")

func (s Store) newUnpacker(dir string) (*unpacker, error) {
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.Chmod(dir, 0o755)); err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(dir)
	return &unpacker{store: s, root: root, view: container.Root{Dir: dir}, owners: map[string]container.Owner{}}, err
}

// applyLayers takes the digests that the uncompressed layers must have.
func (u *unpacker) applyLayers(image v1.Image, sums []v1.Hash, p *progress) error {
	defer p.end()
	layers, err := image.Layers()
	if err != nil {
		return fmt.Errorf("%w: %w", errDamaged, err)
	}
	if len(layers) != len(sums) {
		return fmt.Errorf("%w: it has %d layers, and its configuration lists %d", errDamaged, len(layers), len(sums))
	}
	for i, layer := range layers {
		p.layer, p.layers = i+1, len(layers)
		if err := u.applyLayer(layer, sums[i], p); err != nil {
			return fmt.Errorf("layer %d of %d: %w", i+1, len(layers), err)
		}
	}
	return nil
}

func (u *unpacker) applyLayer(layer v1.Layer, want v1.Hash, p *progress) error {
	content, err := layer.Uncompressed()
	if err != nil {
		return fmt.Errorf("it cannot be read: %w", err)
	}
	defer content.Close()
	plain, _, err := decompress(content) // the library takes all layers of an archive for plain if the first is
	if err != nil {
		return err
	}
	sum := sha256.New()
	stream := bufio.NewReaderSize(io.TeeReader(plain, io.MultiWriter(sum, p)), 64<<10)
	if err := u.apply(stream); err != nil {
		return err
	}
	const maxPadding = 16 << 20
	if _, err := io.Copy(io.Discard, io.LimitReader(stream, maxPadding)); err != nil {
		return fmt.Errorf("%w: %w", errDamaged, err)
	}
	if fmt.Sprintf("%x", sum.Sum(nil)) != want.Hex {
		return fmt.Errorf("%w: its content does not have the digest %s", errDamaged, want)
	}
	return nil
}

// apply unpacks one archive.
func (u *unpacker) apply(stream io.Reader) error {
	u.written = map[string]bool{"/": true}
	for archive := tar.NewReader(stream); ; {
		h, err := archive.Next()
		switch {
		case err == io.EOF:
			return nil
		case err != nil:
			return fmt.Errorf("%w: %w", errDamaged, err)
		case h.Size > u.store.MaxBytes-u.bytes:
			return fmt.Errorf("the image's files exceed the limit of %d MiB", u.store.MaxBytes>>20)
		case u.entries == u.store.MaxEntries:
			return fmt.Errorf("the image exceeds the limit of %d files", u.store.MaxEntries)
		}
		u.bytes += max(h.Size, 0)
		u.entries++
		if err := u.applyEntry(h, archive); err != nil {
			return fmt.Errorf("%w, at %.200q", err, h.Name)
		}
	}
}

// maxDepth bounds the directories above an entry. The time to make them grows with the square of their number.
const maxDepth = 256

func checkDepth(dir string) error {
	if strings.Count(path.Clean(dir), "/") > maxDepth {
		return fmt.Errorf("a path exceeds the limit of %d nested directories", maxDepth)
	}
	return nil
}

// locate returns the absolute path of an entry in the image, with no link before its last name.
func (u *unpacker) locate(name string) (string, error) {
	if strings.HasPrefix(path.Clean(name)+"/", "../") {
		return "", errors.New("a path leads out of the image")
	}
	dir, base := path.Split(path.Join("/", name))
	if err := checkDepth(dir); err != nil {
		return "", err
	}
	dir, err := u.view.Resolve(dir)
	if err != nil {
		return "", err
	}
	return path.Join(dir, base), checkDepth(dir) // a link may lead deeper
}

// The names by which a layer removes a file of the lower ones, or all that these have in a directory.
const whiteoutPrefix, opaqueWhiteout = ".wh.", ".wh..wh..opq"

func (u *unpacker) applyEntry(h *tar.Header, content io.Reader) error {
	at, err := u.locate(h.Name)
	if err != nil || at == "/" || h.Typeflag == tar.TypeXGlobalHeader {
		return err
	}
	dir, base := path.Dir(at), path.Base(at)
	if err := u.makeParents(dir); err != nil {
		return err
	}
	switch hidden, isWhiteout := strings.CutPrefix(base, whiteoutPrefix); {
	case base == opaqueWhiteout:
		return u.removeLower(dir)
	case isWhiteout && (hidden == "" || hidden == "." || hidden == ".."):
		return errors.New("a whiteout names no file")
	case isWhiteout:
		return u.removeLower(path.Join(dir, hidden))
	}
	if old, err := u.root.Lstat("." + at); err == nil && !(old.IsDir() && h.Typeflag == tar.TypeDir) {
		if err := u.root.RemoveAll("." + at); err != nil {
			return err
		}
	}
	u.written[at] = true
	return u.create(at, h, content)
}

// makeParents gives the directories that a layer leaves out a mode that does not depend on the umask.
func (u *unpacker) makeParents(dir string) error {
	if u.written[dir] {
		return nil
	}
	if err := u.makeParents(path.Dir(dir)); err != nil {
		return err
	}
	u.written[dir] = true
	if _, err := u.root.Lstat("." + dir); err == nil {
		return nil
	}
	return u.makeDir(dir, 0o755)
}

func (u *unpacker) makeDir(at string, mode fs.FileMode) error {
	if err := u.root.Mkdir("."+at, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return u.root.Chmod("."+at, mode&(fs.ModePerm|fs.ModeSticky)|0o700) // so that rm -r can empty the cache
}

// removeLower removes what the lower layers have at and below a path.
func (u *unpacker) removeLower(at string) error {
	if !u.written[at] {
		return u.root.RemoveAll("." + at)
	}
	if info, err := u.root.Lstat("." + at); err != nil || !info.IsDir() {
		return nil
	}
	entries, err := fs.ReadDir(u.root.FS(), path.Join(".", at))
	for i := 0; i < len(entries) && err == nil; i++ {
		err = u.removeLower(path.Join(at, entries[i].Name()))
	}
	return err
}

// create leaves out devices and FIFOs.
func (u *unpacker) create(at string, h *tar.Header, content io.Reader) error {
	switch h.Typeflag {
	case tar.TypeDir:
		return u.makeDir(at, h.FileInfo().Mode())
	case tar.TypeReg, tar.TypeGNUSparse:
		u.setOwner(at, ownerOf(h))
		return u.writeFile(at, h, content)
	case tar.TypeLink:
		original, err := u.locate(h.Linkname)
		if err != nil {
			return err
		}
		u.setOwner(at, u.owners[original])
		return u.root.Link("."+original, "."+at)
	case tar.TypeSymlink:
		if !u.skipsLinks {
			return u.root.Symlink(h.Linkname, "."+at)
		}
	}
	return nil
}

func ownerOf(h *tar.Header) container.Owner {
	switch {
	case h.Uid != 0:
		return container.OfUser
	case h.FileInfo().Mode()&fs.ModeSetuid != 0:
		return container.RunsAsRoot
	}
	return container.OfRoot
}

func (u *unpacker) setOwner(at string, owner container.Owner) {
	if owner == container.OfRoot {
		delete(u.owners, at)
	} else {
		u.owners[at] = owner
	}
}

// writeFile makes a file that its real owner can read, and that gives nobody a real privilege. It keeps the time, by which
// Python and the JVM validate their caches.
func (u *unpacker) writeFile(at string, h *tar.Header, content io.Reader) error {
	f, err := u.root.OpenFile("."+at, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, damageReader{content})
	if err = errors.Join(err, f.Chmod(h.FileInfo().Mode().Perm()|0o400), f.Close()); err != nil {
		return err
	}
	return u.root.Chtimes("."+at, h.ModTime, h.ModTime)
}

// damageReader tells the errors of an archive from those of the cache's disk.
type damageReader struct{ io.Reader }

func (r damageReader) Read(b []byte) (int, error) {
	n, err := r.Reader.Read(b)
	if err != nil && err != io.EOF {
		err = fmt.Errorf("%w: %w", errDamaged, err)
	}
	return n, err
}
