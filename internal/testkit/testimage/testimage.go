package testimage

import (
	"archive/tar"
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"github.com/stretchr/testify/require"
)

// Config is that of an image.
type Config = v1.Config

// Entry is one of a layer.
type Entry struct {
	tar.Header
	Content string
}

// Layer is the entries of one, in their order.
type Layer []Entry

// File returns an executable file of root.
func File(name, content string) Entry {
	return Entry{tar.Header{Typeflag: tar.TypeReg, Name: name, Mode: 0o755, Size: int64(len(content))}, content}
}

// Dir returns a directory.
func Dir(name string) Entry {
	return Entry{Header: tar.Header{Typeflag: tar.TypeDir, Name: name, Mode: 0o755}}
}

// Symlink returns a symbolic link.
func Symlink(name, target string) Entry {
	return Entry{Header: tar.Header{Typeflag: tar.TypeSymlink, Name: name, Linkname: target}}
}

var library = regexp.MustCompile(`/\S+`)

// Programs returns programs of this machine in /bin, with their libraries. It skips the test if one is missing.
func Programs(t testing.TB, names ...string) (l Layer) {
	add := func(name, file string) {
		if !slices.ContainsFunc(l, func(e Entry) bool { return e.Name == name }) {
			content, err := os.ReadFile(file)
			require.NoError(t, err)
			l = append(l, File(name, string(content)))
		}
	}
	for _, name := range names {
		file, err := exec.LookPath(name)
		if err != nil {
			t.Skip(err)
		}
		add("/bin/"+filepath.Base(name), file)
		needed, _ := exec.Command("ldd", file).Output() // it fails for a static program
		for _, file := range library.FindAllString(string(needed), -1) {
			add(placeOfLibrary(file), file)
		}
	}
	return l
}

// placeOfLibrary moves a library that only this machine's ld.so.conf finds to where the loader of an image looks.
func placeOfLibrary(file string) string {
	if strings.HasPrefix(file, "/lib") || strings.HasPrefix(file, "/usr/lib") {
		return file
	}
	return "/usr/lib/" + filepath.Base(file)
}

// Other is the architecture whose images this machine cannot run.
var Other = map[string]string{"amd64": "arm64", "arm64": "amd64"}[runtime.GOARCH]

// New returns an image for this machine. Its layers are not compressed.
func New(t testing.TB, config Config, layers ...Layer) v1.Image {
	image, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{OS: "linux", Architecture: runtime.GOARCH, Config: config})
	require.NoError(t, err)
	for _, l := range layers {
		var archive bytes.Buffer
		w := tar.NewWriter(&archive)
		for _, e := range l {
			require.NoError(t, w.WriteHeader(&e.Header))
			_, err := w.Write([]byte(e.Content))
			require.NoError(t, err)
		}
		require.NoError(t, w.Close())
		image, err = mutate.AppendLayers(image, static.NewLayer(archive.Bytes(), types.DockerUncompressedLayer))
		require.NoError(t, err)
	}
	return image
}

// Save writes an archive as docker save does.
func Save(t testing.TB, file string, image v1.Image) {
	require.NoError(t, tarball.WriteToFile(file, nil, image))
}

const engineScript = `#!/bin/sh
for last; do :; done
case "$1 $2" in
"image inspect") cat "${0%/*}/$last.id" 2>/dev/null || { echo "Error: No such image: $last" >&2; exit 1; } ;;
"image save") cat "${0%/*}/$last.tar" ;;
*) exit 1 ;;
esac
`

// Engine is a directory with stand-ins for the commands docker and podman. At the start of PATH it hides the real ones.
type Engine string

// NewEngine returns one that has no image.
func NewEngine(t testing.TB) Engine {
	dir := t.TempDir()
	for _, name := range []string{"docker", "podman"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(engineScript), 0o755))
	}
	return Engine(dir)
}

// Tag gives an image a name.
func (e Engine) Tag(t testing.TB, name string, image v1.Image) {
	id, err := image.ConfigName()
	require.NoError(t, err)
	Save(t, filepath.Join(string(e), id.String()+".tar"), image)
	file := filepath.Join(string(e), name+".id")
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(t, os.WriteFile(file, []byte(id.String()), 0o644))
}
