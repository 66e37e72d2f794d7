package store

import (
	"archive/tar"
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

func newStore(t *testing.T) Store {
	return Store{Dir: t.TempDir(), Pull: Never, Progress: io.Discard, MaxBytes: 1 << 20, MaxEntries: 30}
}

func version(t *testing.T, text string) v1.Image {
	return ti.New(t, ti.Config{}, ti.Layer{ti.File("version", text)})
}

func forOther(t *testing.T) v1.Image {
	image, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{OS: "linux", Architecture: ti.Other})
	require.NoError(t, err)
	return image
}

func hardLink(name, to string) ti.Entry {
	return ti.Entry{Header: tar.Header{Typeflag: tar.TypeLink, Name: name, Linkname: to}}
}

// regularFiles returns the contents by path.
func regularFiles(t *testing.T, dir string) map[string]string {
	all := map[string]string{}
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(filepath.Join(dir, name))
		all[name] = string(content)
		return err
	}))
	return all
}

func versionOf(t *testing.T, s Store, reference, dir string) string {
	t.Helper()
	m, err := s.Open(reference, dir)
	require.NoError(t, err)
	return regularFiles(t, m.Root().Dir)["version"]
}

func TestLayersApplyInOrder(t *testing.T) {
	sudo := ti.File("sudo", "s")
	sudo.Mode = 0o4111
	m, err := newStore(t).add(ti.New(t, ti.Config{},
		ti.Layer{ti.File("a", "old"), hardLink("same", "a"), ti.File("gone/x", ""), ti.File("d/e/old", ""), ti.File("dir/x", ""), ti.Symlink("lib", "/usr/lib"), sudo},
		ti.Layer{ti.File("./a", "new"), ti.File(".wh.gone", ""), ti.File("d/e/new", "n"), ti.File("d/.wh..wh..opq", ""), ti.File("dir", "f"), ti.File("lib/c", "c")},
	), "")
	require.NoError(t, err)
	assert.Equal(t, map[string]string{"a": "new", "same": "old", "d/e/new": "n", "dir": "f", "usr/lib/c": "c", "sudo": "s"}, regularFiles(t, m.Root().Dir))
	info, err := os.Stat(m.Root().Dir + "/sudo")
	require.NoError(t, err)
	assert.Equal(t, fs.FileMode(0o511), info.Mode(), "the real file has no set-user-ID bit")
	assert.Equal(t, container.RunsAsRoot, m.Owners["/sudo"])
}

func TestNoEntryReachesOutside(t *testing.T) {
	outside := t.TempDir()
	require.NoError(t, os.WriteFile(outside+"/mine", []byte("kept"), 0o600))
	up := strings.Repeat("../", 20) + outside
	for i, c := range []struct {
		layer   ti.Layer
		refusal string
	}{
		{ti.Layer{ti.File(up+"/mine", "x")}, "leads out of the image"},
		{ti.Layer{ti.File(outside+"/mine", "x")}, ""},
		{ti.Layer{ti.Symlink("l", outside), ti.File("l/mine", "x")}, ""},
		{ti.Layer{ti.Symlink("l", up), ti.File("l/new", "x"), ti.File("l/.wh.mine", ""), ti.File("l/.wh..wh..opq", "")}, ""},
		{ti.Layer{ti.Symlink("l", outside+"/mine"), ti.File("l", "x")}, ""},
		{ti.Layer{hardLink("h", up+"/mine")}, "leads out of the image"},
		{ti.Layer{ti.Symlink("l", outside), hardLink("h", "l/mine")}, "no such file"},
		{ti.Layer{ti.Symlink(outside, outside), ti.File(outside+"/mine", "x")}, "loop of symbolic links"},
		{ti.Layer{ti.File(".wh...", "")}, "names no file"},
	} {
		if _, err := newStore(t).add(ti.New(t, ti.Config{}, c.layer), ""); c.refusal == "" {
			assert.NoError(t, err, i)
		} else {
			assert.ErrorContains(t, err, c.refusal, i)
		}
		assert.Equal(t, map[string]string{"mine": "kept"}, regularFiles(t, outside), i)
	}
}

func TestABadImageGetsOneErrorAndLeavesNothing(t *testing.T) {
	dir, s := t.TempDir(), newStore(t)
	var many ti.Layer
	for i := range s.MaxEntries + 1 {
		many = append(many, ti.Dir(fmt.Sprint(i)))
	}
	ti.Save(t, dir+"/other.tar", forOther(t))
	ti.Save(t, dir+"/large.tar", version(t, strings.Repeat("x", 1<<20+1)))
	ti.Save(t, dir+"/many.tar", ti.New(t, ti.Config{}, many))
	ti.Save(t, dir+"/good.tar", version(t, "intact"))
	good, err := os.ReadFile(dir + "/good.tar")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(dir+"/flipped.tar", bytes.Replace(good, []byte("intact"), []byte("broken"), 1), 0o666))
	require.NoError(t, os.WriteFile(dir+"/cut.tar", good[:2000], 0o666))
	for reference, want := range map[string]string{
		"other.tar":   "the image other.tar: it is for linux/" + ti.Other + ", and here zoobreak runs only " + platform.String(),
		"large.tar":   "exceed the limit of 1 MiB",
		"many.tar":    "exceeds the limit of 30 files",
		"flipped.tar": "layer 1 of 1: it is damaged: its content does not have the digest",
		"cut.tar":     "it is damaged: unexpected EOF",
		"./missing":   "no such file",
		".":           "neither an OCI layout nor an archive",
		"Two Words":   "neither the name of an image",
	} {
		_, err := s.Open(reference, dir)
		assert.ErrorContains(t, err, want)
	}
	for name := range regularFiles(t, s.Dir) {
		assert.Equal(t, ".lock", filepath.Ext(name))
	}
}

func TestLayoutsAndArchives(t *testing.T) {
	dir := t.TempDir()
	oci, err := layout.Write(dir+"/oci", empty.Index)
	require.NoError(t, err)
	for _, tag := range []string{"one", "two"} {
		require.NoError(t, oci.AppendImage(version(t, tag), layout.WithAnnotations(map[string]string{"org.opencontainers.image.ref.name": tag})))
	}
	ti.Save(t, dir+"/saved.tar", version(t, "two"))
	pack := exec.Command("sh", "-c", "gzip -k saved.tar && tar -C oci -cf oci.tar .")
	pack.Dir = dir
	require.NoError(t, pack.Run())
	for _, reference := range []string{"oci:two", dir + "/oci:two", "oci.tar:two", "saved.tar", "./saved.tar.gz"} {
		assert.Equal(t, "two", versionOf(t, newStore(t), reference, dir), reference)
	}
	_, err = newStore(t).Open("./oci", dir)
	assert.ErrorContains(t, err, "write PATH:TAG with one of its tags: one, two")
}

func TestAnImageIsUnpackedOnce(t *testing.T) {
	dir, s := t.TempDir(), newStore(t)
	ti.Save(t, dir+"/a.tar", version(t, "one"))
	var all sync.WaitGroup
	var unpacked atomic.Int32
	for range 8 {
		all.Go(func() {
			own, progress := s, new(bytes.Buffer)
			own.Progress = progress
			assert.Equal(t, "one", versionOf(t, own, "a.tar", dir))
			unpacked.Add(int32(strings.Count(progress.String(), "unpacking a.tar")))
		})
	}
	all.Wait()
	assert.EqualValues(t, 1, unpacked.Load())
}

func TestALocalEngine(t *testing.T) {
	s, engine := newStore(t), ti.NewEngine(t)
	s.Engines = []string{string(engine) + "/not-installed", string(engine) + "/podman"}
	_, err := s.Open("app", "")
	require.ErrorIs(t, err, ErrNotLocal)
	engine.Tag(t, "app", version(t, "one"))
	first, err := s.Open("app", "")
	require.NoError(t, err)
	engine.Tag(t, "app", version(t, "two"))
	assert.Equal(t, "two", versionOf(t, s, "app", ""), "it has been rebuilt")
	require.NoError(t, os.RemoveAll(string(engine)))
	assert.Equal(t, "two", versionOf(t, s, "app:latest", ""), "it is in the cache")

	t.Setenv(pinsEnv, "")
	Pin([]*container.Image{first})
	assert.Equal(t, "one", versionOf(t, s, "app", ""))
}

func TestAnEngineThatFails(t *testing.T) {
	s, engine := newStore(t), ti.NewEngine(t)
	docker, podman := string(engine)+"/docker", string(engine)+"/podman"
	var printed strings.Builder
	s.Engines, s.Progress = []string{docker, podman}, &printed
	stop := func(command string) {
		require.NoError(t, os.WriteFile(command, []byte("#!/bin/sh\necho no daemon >&2; exit 1"), 0o755))
	}
	engine.Tag(t, "app", version(t, "one"))
	assert.Equal(t, "one", versionOf(t, s, "app", ""))

	stop(docker)
	_, err := s.Open("app", "")
	assert.ErrorContains(t, err, "no daemon", "both the cache and the other engine may have an older build")
	for _, build := range []string{"two", "three"} {
		engine.Tag(t, "other", version(t, build))
		assert.Equal(t, build, versionOf(t, s, "other", ""), "it never came from the engine that fails")
	}
	assert.NotContains(t, printed.String(), "warning")

	_, err = s.Open("unknown", "")
	assert.ErrorIs(t, err, ErrNotLocal)
	assert.Regexp(t, "warning: any local build of unknown .*no daemon", printed.String())
}

// privateRegistry returns the address of one for the user "a" with the password "b".
func privateRegistry(t *testing.T, requests *atomic.Int32) string {
	inner := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		if user, password, _ := r.BasicAuth(); user == "a" && password == "b" {
			inner.ServeHTTP(w, r)
			return
		}
		w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
		w.WriteHeader(http.StatusUnauthorized)
	}))
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

func TestPulls(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	var requests atomic.Int32
	s, address, config := newStore(t), privateRegistry(t, &requests), t.TempDir()
	t.Setenv("DOCKER_CONFIG", config)
	require.NoError(t, os.WriteFile(config+"/config.json", []byte("{}"), 0o600))
	app := address + "/app"
	push := func(text string) {
		tag, err := name.NewTag(app)
		require.NoError(t, err)
		index := mutate.AppendManifests(empty.Index,
			mutate.IndexAddendum{Add: forOther(t), Descriptor: v1.Descriptor{Platform: &v1.Platform{OS: "linux", Architecture: ti.Other}}},
			mutate.IndexAddendum{Add: version(t, text), Descriptor: v1.Descriptor{Platform: &platform}})
		require.NoError(t, remote.WriteIndex(tag, index, remote.WithAuth(&authn.Basic{Username: "a", Password: "b"})))
		requests.Store(0)
	}
	push("one")
	_, err := s.Open(app, "")
	assert.ErrorIs(t, err, ErrNotLocal)
	assert.Zero(t, requests.Load())

	s.Pull = Missing
	_, err = s.Open(app, "")
	assert.ErrorContains(t, err, "denies access")
	require.NoError(t, os.WriteFile(config+"/config.json", fmt.Appendf(nil, `{"auths": {%q: {"username": "a", "password": "b"}}}`, address), 0o600))
	assert.Equal(t, "one", versionOf(t, s, app, ""))
	_, err = s.Open(app+":other", "")
	assert.ErrorContains(t, err, "has no such image or tag")

	push("two")
	assert.Equal(t, "one", versionOf(t, s, app, ""))
	assert.Zero(t, requests.Load())
	s.Pull = Always
	assert.Equal(t, "two", versionOf(t, s, app, ""))

	engine := ti.NewEngine(t)
	engine.Tag(t, app, version(t, "built"))
	s.Engines = []string{string(engine) + "/podman"}
	for _, step := range []struct {
		pull Pull
		want string
	}{{Missing, "built"}, {Always, "two"}, {Missing, "two"}} {
		s.Pull = step.pull
		assert.Equal(t, step.want, versionOf(t, s, app, ""), "the latest build or pull counts")
	}
}
