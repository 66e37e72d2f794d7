package store

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/zoobreak/zoobreak/internal/lib/filelock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

// descriptionFile has the container.Image, in its directory.
const descriptionFile = "image.json"

// platform is the only one whose programs can run.
var platform = v1.Platform{OS: "linux", Architecture: runtime.GOARCH}

func (s Store) load(digest string) (*container.Image, error) {
	hash, err := v1.NewHash(digest)
	if err != nil {
		return nil, err
	}
	m := &container.Image{Dir: filepath.Join(s.Dir, hash.Hex)}
	text, err := os.ReadFile(filepath.Join(m.Dir, descriptionFile))
	if err == nil {
		err = json.Unmarshal(text, m)
	}
	if err != nil {
		return nil, err
	}
	return m, nil
}

// add unpacks an image, unless the cache has it. Activity is for the progress line.
func (s Store) add(image v1.Image, activity string) (*container.Image, error) {
	raw, err := image.RawConfigFile()
	if err != nil {
		return nil, fmt.Errorf("its configuration cannot be read: %w", err)
	}
	config, err := v1.ParseConfigFile(bytes.NewReader(raw))
	if err != nil {
		return nil, fmt.Errorf("its configuration is damaged: %w", err)
	}
	if config.OS != platform.OS || config.Architecture != platform.Architecture {
		return nil, wrongPlatform(config.OS + "/" + config.Architecture)
	}
	m, sum := describe(config.Config), fmt.Sprintf("%x", sha256.Sum256(raw))
	m.Digest, m.Dir = "sha256:"+sum, filepath.Join(s.Dir, sum)
	unlock, err := filelock.Lock(m.Dir + ".lock")
	if err != nil {
		return nil, err
	}
	defer unlock()
	cached, err := s.load(m.Digest)
	switch {
	case err != nil:
		return m, s.install(m, image, config.RootFS.DiffIDs, activity)
	case isOutdated(cached):
		m.Owners = cached.Owners
		return m, writeJSON(filepath.Join(m.Dir, descriptionFile), m)
	}
	return cached, nil
}

// isOutdated reports whether a cached image was described by a release that did not read its SHELL, or all of its HEALTHCHECK.
func isOutdated(m *container.Image) bool {
	return m.Shell == nil || m.Health != nil && m.Health.Retries == 0
}

func wrongPlatform(has ...string) error {
	return fmt.Errorf("it is for %s, and here zoobreak runs only %s; pull or build it with --platform %[2]s", strings.Join(has, " and "), platform)
}

// install makes the directory of an image. The caller has its lock, so whatever is there is left from a process that has died.
func (s Store) install(m *container.Image, image v1.Image, sums []v1.Hash, activity string) error {
	partial := m.Dir + ".partial"
	if err := errors.Join(os.RemoveAll(partial), os.RemoveAll(m.Dir)); err != nil {
		return err
	}
	defer os.RemoveAll(partial)
	u, err := s.newUnpacker(filepath.Join(partial, container.RootDir))
	if err != nil {
		return err
	}
	defer u.root.Close()
	if err := u.applyLayers(image, sums, newProgress(s.Progress, activity)); err != nil {
		return err
	}
	m.Owners = u.owners
	if err := writeJSON(filepath.Join(partial, descriptionFile), m); err != nil {
		return err
	}
	return os.Rename(partial, m.Dir)
}

func describe(c v1.Config) *container.Image {
	m := &container.Image{
		Entrypoint: c.Entrypoint, Cmd: c.Cmd, Env: c.Env, User: c.User, WorkDir: c.WorkingDir, StopSignal: c.StopSignal, Volumes: sorting.Keys(c.Volumes),
	}
	m.Shell = c.Shell
	if len(m.Shell) == 0 {
		m.Shell = container.DefaultShell
	}
	for _, port := range sorting.Keys(c.ExposedPorts) {
		if n, err := strconv.ParseUint(strings.TrimSuffix(port, "/tcp"), 10, 16); err == nil {
			m.Ports = append(m.Ports, uint16(n))
		}
	}
	if h := c.Healthcheck; h != nil {
		m.Health = container.NewHealth(h.Test, h.Timeout)
		m.Health.SetLimits(h.Retries, h.Interval, h.StartPeriod)
	}
	return m
}

// origin is what a name or an archive has led to.
type origin struct {
	Digest   string
	EngineID string // what a local engine had under the name at that time, if anything
	Engine   string // its command
}

func (s Store) originFile(key string) string {
	return filepath.Join(s.Dir, "names", fmt.Sprintf("%x", sha256.Sum256([]byte(key))))
}

// recall returns nil if the cache has no image for a key.
func (s Store) recall(key string) (m *container.Image, o origin) {
	if text, err := os.ReadFile(s.originFile(key)); err == nil && json.Unmarshal(text, &o) == nil {
		m, _ = s.load(o.Digest) // the user may have removed it
	}
	return m, o
}

func (s Store) remember(key string, o origin) error { return writeJSON(s.originFile(key), o) }

// writeJSON replaces a file atomically.
func writeJSON[T origin | *container.Image](name string, value T) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(name), ".partial")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	if err := errors.Join(json.NewEncoder(f).Encode(value), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), name)
}
