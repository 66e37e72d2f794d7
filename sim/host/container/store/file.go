package store

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"github.com/zoobreak/zoobreak/sim/host/container"
)

// file is an OCI layout, or an archive of one or from docker save. The tag selects one of several images.
type file struct{ path, tag string }

var archiveExtensions = []string{".tar", ".gz", ".tgz", ".zst", ".zstd", ".tzst", ".xz"}

// fileOf reads PATH or PATH:TAG. A directory that is called like an image, as a build context often is, is not taken for it.
func fileOf(reference, dir string) (f file, isPath bool) {
	f.path, f.tag, _ = strings.Cut(reference, ":")
	isPath = strings.HasPrefix(f.path, ".") || filepath.IsAbs(f.path) || slices.Contains(archiveExtensions, filepath.Ext(f.path))
	if !filepath.IsAbs(f.path) {
		f.path = filepath.Join(dir, f.path)
	}
	return f, isPath || isLayout(f.path)
}

func isLayout(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "oci-layout"))
	return err == nil
}

func (f file) String() string { return strings.TrimSuffix(f.path+":"+f.tag, ":") }

var errNoImage = errors.New("it is neither an OCI layout nor an archive from docker save")

func (f file) open(s Store) (*container.Image, error) {
	activity := "unpacking " + filepath.Base(f.String())
	info, err := os.Stat(f.path)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return s.fromLayout(f, activity)
	}
	version := fmt.Sprint(f, info.Size(), info.ModTime().UnixNano())
	hasOwnTime := info.ModTime().Nanosecond() != 0 // reproducible builds give each archive the same round time
	if m, _ := s.recall(version); m != nil && hasOwnTime && !isOutdated(m) {
		return m, nil
	}
	m, err := s.fromArchive(f, activity)
	if err != nil {
		return nil, err
	}
	return m, s.remember(version, origin{Digest: m.Digest})
}

func (s Store) fromLayout(f file, activity string) (*container.Image, error) {
	if !isLayout(f.path) {
		return nil, errNoImage
	}
	index, err := layout.ImageIndexFromPath(f.path)
	if err != nil {
		return nil, err
	}
	image, err := choose(index, f.tag, maxNesting)
	if err != nil {
		return nil, err
	}
	return s.add(image, activity)
}

func (s Store) fromArchive(f file, activity string) (*container.Image, error) {
	manifest, err := tarball.LoadManifest(f.read)
	if err != nil {
		return s.fromArchivedLayout(f, activity)
	}
	image, err := f.savedImage(manifest)
	if err != nil {
		return nil, err
	}
	if config, err := image.ConfigFile(); err == nil && !isBaseline(config.Platform()) {
		// manifest.json names only the platform of the engine that saved the archive. Its index may list others, whose blobs
		// are there only if the engine had them.
		m, err := s.fromArchivedLayout(f, activity)
		if err == nil || errors.Is(err, errDamaged) {
			return m, err
		}
	}
	return s.add(image, activity)
}

func (f file) savedImage(manifest tarball.Manifest) (v1.Image, error) {
	if len(manifest) == 1 && f.tag == "" {
		return tarball.Image(f.read, nil)
	}
	var tags []string
	wanted, _ := name.NewTag(f.tag) // an invalid one matches none
	for _, d := range manifest {
		for _, text := range d.RepoTags {
			if tag, err := name.NewTag(text); err == nil && tag.Name() == wanted.Name() {
				return tarball.Image(f.read, &tag)
			}
		}
		tags = append(tags, d.RepoTags...)
	}
	return nil, whichTag(tags)
}

func (s Store) fromArchivedLayout(f file, activity string) (*container.Image, error) {
	dir, err := os.MkdirTemp(s.Dir, "*.partial")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	archive, err := f.read()
	if err != nil {
		return nil, err
	}
	defer archive.Close()
	u, err := s.newUnpacker(dir)
	if err != nil {
		return nil, err
	}
	defer u.root.Close()
	u.skipsLinks = true
	if err := u.apply(archive); errors.Is(err, errDamaged) {
		return nil, fmt.Errorf("%w, or %w", errNoImage, err)
	} else if err != nil {
		return nil, err
	}
	return s.fromLayout(file{dir, f.tag}, activity)
}

// read opens an archive. One that is not compressed stays seekable, so a search for an entry skips the others.
func (f file) read() (io.ReadCloser, error) {
	raw, err := os.Open(f.path)
	if err != nil {
		return nil, err
	}
	plain, wasCompressed, err := decompress(raw)
	if err == nil && !wasCompressed {
		_, err = raw.Seek(0, io.SeekStart)
	}
	if err != nil {
		raw.Close()
		return nil, err
	}
	if !wasCompressed {
		return raw, nil
	}
	return struct {
		io.Reader
		io.Closer
	}{plain, raw}, nil
}
