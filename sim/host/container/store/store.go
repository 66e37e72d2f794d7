package store

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/google/go-containerregistry/pkg/name"

	"github.com/zoobreak/zoobreak/sim/host/container"
)

// Pull says when a registry is asked for an image.
type Pull string

// The policies, as Docker names them.
const (
	Missing Pull = "missing"
	Never   Pull = "never"
	Always  Pull = "always"
)

// Validate returns an error for an unknown policy.
func (p Pull) Validate() error {
	if p != Missing && p != Never && p != Always {
		return fmt.Errorf("%q is not missing, never or always", string(p))
	}
	return nil
}

// PullEnv is the variable that has the policy.
const PullEnv = "ZOOBREAK_PULL"

// pinsEnv has the digests of the images that a command has opened, by their sources.
const pinsEnv = "ZOOBREAK_PINNED_IMAGES"

// Store is a cache of images.
type Store struct {
	Dir      string // exists, and has no link in its path
	Pull     Pull
	Engines  []string // the commands of the local engines, in the order in which they are asked
	Progress io.Writer
	// The limits of all layers of an image together, uncompressed.
	MaxBytes   int64
	MaxEntries int
}

// Default returns the user's store.
func Default() (Store, error) {
	s := Store{Pull: cmp.Or(Pull(os.Getenv(PullEnv)), Missing), Engines: []string{"docker", "podman"}, Progress: os.Stderr, MaxBytes: 16 << 30, MaxEntries: 2_000_000}
	if err := s.Pull.Validate(); err != nil {
		return s, fmt.Errorf("%s: %w", PullEnv, err)
	}
	cache, err := os.UserCacheDir()
	dir := filepath.Join(cache, "zoobreak", "images")
	if err == nil {
		err = os.MkdirAll(dir, 0o700) // images may be private, and have directories that everyone may write to
	}
	if err == nil {
		s.Dir, err = filepath.EvalSymlinks(dir)
	}
	if err != nil {
		return s, fmt.Errorf("images need a cache directory; set XDG_CACHE_HOME: %w", err)
	}
	return s, nil
}

// Pin makes this process and those that it starts keep these images, whatever becomes of their sources. So all workers of a hunt
// run the same programs, and none asks an engine or a registry.
func Pin(images []*container.Image) {
	if len(images) == 0 {
		return
	}
	all := pins()
	for _, m := range images {
		all[m.Source] = m.Digest
	}
	text, _ := json.Marshal(all) // strings always can be
	os.Setenv(pinsEnv, string(text))
}

func pins() map[string]string {
	var all map[string]string
	if json.Unmarshal([]byte(os.Getenv(pinsEnv)), &all) != nil || all == nil {
		return map[string]string{}
	}
	return all
}

// ErrNotLocal is the error for an image that would have to be pulled.
var ErrNotLocal = errors.New("it is neither in the cache nor in a local Docker or Podman, and pulling is turned off")

// source is where an image comes from.
type source interface {
	fmt.Stringer
	open(Store) (*container.Image, error)
}

// Open returns the image with a name, or at a path, which may be relative to dir.
func (s Store) Open(reference, dir string) (m *container.Image, err error) {
	from, err := sourceOf(reference, dir)
	if err != nil {
		return nil, err
	}
	if digest, pinned := pins()[from.String()]; pinned {
		m, err = s.load(digest)
	} else {
		m, err = from.open(s)
	}
	if err != nil {
		return nil, fmt.Errorf("the image %s: %w", reference, err)
	}
	m.Name, m.Source = reference, from.String()
	return m, nil
}

func sourceOf(reference, dir string) (source, error) {
	if f, ok := fileOf(reference, dir); ok {
		return f, nil
	}
	parsed, err := name.ParseReference(reference)
	if err != nil {
		return nil, fmt.Errorf("%q is neither the name of an image, such as redis:7, nor a path, such as ./redis.tar", reference)
	}
	return named{parsed}, nil
}

// named is an image in an engine or a registry.
type named struct{ reference name.Reference }

func (n named) String() string { return n.reference.Name() }

// open passes over the cache if the name has been built since, even if it was pulled: a hunt must not test the old code.
func (n named) open(s Store) (m *container.Image, err error) {
	cached, known := s.recall(n.String())
	local, err := s.askEngines(n, known)
	if err != nil && s.Pull != Always {
		return nil, fmt.Errorf("it came from a local engine, which may have a newer build and fails: %w", err)
	}
	if local.failure != nil && s.Pull != Always {
		fmt.Fprintf(s.Progress, "zoobreak: warning: any local build of %s is not used: %v\n", n.reference, local.failure)
	}
	switch {
	case s.Pull == Always:
		m, err = s.pull(n)
	case cached != nil && (local.id == "" || local.id == known.EngineID && !isOutdated(cached)):
		return cached, nil
	case local.id != "":
		m, err = s.fromEngine(local, n)
	case s.Pull == Never:
		err = ErrNotLocal
	default:
		m, err = s.pull(n)
	}
	if err != nil {
		return nil, err
	}
	return m, s.remember(n.String(), origin{Digest: m.Digest, Engine: local.engine, EngineID: local.id})
}
