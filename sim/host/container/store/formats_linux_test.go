package store

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func blobOf(d v1.Descriptor) string { return "blobs/sha256/" + d.Digest.Hex }

// exported returns a directory as Docker's containerd store saves it: the index has all platforms, and manifest.json the first.
func exported(t *testing.T, platforms ...string) (dir string, manifests []*v1.Manifest) {
	var index v1.ImageIndex = empty.Index
	for _, text := range platforms {
		image, p := ti.New(t, ti.Config{}, ti.Layer{ti.Dir("base")}, ti.Layer{ti.File("version", text)}), must(v1.ParsePlatform(text))
		config := must(image.ConfigFile())
		config.Architecture, config.Variant = p.Architecture, p.Variant
		image = must(mutate.ConfigFile(image, config))
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: image, Descriptor: v1.Descriptor{Platform: p}})
		manifests = append(manifests, must(image.Manifest()))
	}
	dir = t.TempDir()
	named := layout.WithAnnotations(map[string]string{"io.containerd.image.name": "example.org/app:1"})
	require.NoError(t, must(layout.Write(dir, empty.Index)).AppendIndex(index, named))
	first := manifests[0]
	legacy := tarball.Manifest{{
		Config: blobOf(first.Config), RepoTags: []string{"example.org/app:1"}, Layers: []string{blobOf(first.Layers[0]), blobOf(first.Layers[1])},
	}}
	require.NoError(t, os.WriteFile(dir+"/manifest.json", must(json.Marshal(legacy)), 0o644))
	return dir, manifests
}

func archived(t *testing.T, dir string) (file string) {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	require.NoError(t, w.AddFS(os.DirFS(dir)))
	require.NoError(t, w.Close())
	file = filepath.Join(t.TempDir(), "app.tar")
	require.NoError(t, os.WriteFile(file, b.Bytes(), 0o644))
	return file
}

func TestAnArchiveGivesItsPlainestVariant(t *testing.T) {
	own, other := platform.String(), "linux/"+ti.Other
	levels := map[string][]string{"amd64": {"/v2", "/v3", "/v4"}, "arm64": {"/v8.2", "/v9", "/v9.2"}}[platform.Architecture]
	for _, platforms := range [][]string{
		{other, own}, {own + levels[2], own}, {own + levels[1], own + levels[0]}, {own + levels[0], own + "/" + baseline},
	} {
		dir, _ := exported(t, platforms...)
		for _, reference := range []string{dir, archived(t, dir), archived(t, dir) + ":example.org/app:1"} {
			assert.Equal(t, platforms[1], versionOf(t, newStore(t), reference, ""))
		}
	}
	dir, manifests := exported(t, other, own)
	require.NoError(t, os.Remove(filepath.Join(dir, blobOf(manifests[1].Config))))
	_, err := newStore(t).Open(archived(t, dir), "")
	assert.ErrorContains(t, err, "it is for "+other, "the engine had not pulled the other platform")
}

func TestEachLayerAndTheArchiveHaveTheirOwnCompression(t *testing.T) {
	for extension, newWriter := range map[string]func(io.Writer) io.WriteCloser{
		".gz":  func(w io.Writer) io.WriteCloser { return gzip.NewWriter(w) },
		".zst": func(w io.Writer) io.WriteCloser { return must(zstd.NewWriter(w)) },
	} {
		compress := func(from, to string) {
			var b bytes.Buffer
			w := newWriter(&b)
			must(w.Write(must(os.ReadFile(from))))
			require.NoError(t, w.Close())
			require.NoError(t, os.WriteFile(to, b.Bytes(), 0o644))
		}
		for i := range 2 {
			dir, manifests := exported(t, platform.String())
			layer := filepath.Join(dir, blobOf(manifests[0].Layers[i]))
			compress(layer, layer)
			compress(archived(t, dir), dir+"/app.tar"+extension)
			assert.Equal(t, platform.String(), versionOf(t, newStore(t), "app.tar"+extension, dir))
		}
	}
	_, _, err := decompress(bytes.NewReader(xzMagic))
	assert.ErrorContains(t, err, "compressed with xz")
}

func TestADeepPathIsRefused(t *testing.T) {
	deep := strings.Repeat("d/", maxDepth+1)
	for _, layer := range []ti.Layer{{ti.File(deep+"f", "")}, {ti.Symlink("link", deep), ti.File("link/f", "")}} {
		_, err := newStore(t).add(ti.New(t, ti.Config{}, layer), "")
		assert.ErrorContains(t, err, "limit of 256 nested directories")
	}
}

func TestACacheOfAnEarlierReleaseLearnsTheShell(t *testing.T) {
	dir, s, engine, bash := t.TempDir(), newStore(t), ti.NewEngine(t), []string{"bash", "-c"}
	image := ti.New(t, ti.Config{Shell: bash}, ti.Layer{ti.Dir("tmp")})
	ti.Save(t, dir+"/app.tar", image)
	engine.Tag(t, "app", image)
	s.Engines = []string{string(engine) + "/docker"}
	for _, reference := range []string{"app.tar", "app"} {
		m := must(s.Open(reference, dir))
		m.Shell = nil
		require.NoError(t, writeJSON(filepath.Join(m.Dir, descriptionFile), m))
		assert.Equal(t, bash, must(s.Open(reference, dir)).Shell, reference)
	}
}
