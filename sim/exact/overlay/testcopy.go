package overlay

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/filelock"
	"github.com/zoobreak/zoobreak/sim/exact"
)

// TestBinary is a test binary of the stock toolchain, and what is known of the command that has built it.
type TestBinary struct {
	File     string
	Dir      string   // in which the go command ran
	Packages []string // an import path, or the files of one package
	Build    cmdline.Build
	// CoverMode is empty without -cover. Covered are the packages that -coverpkg has selected.
	CoverMode string
	Covered   []string
	// HasLinkerFlags says that Build is known to have the command's -ldflags, if it had any.
	HasLinkerFlags bool
}

// How long a copy that no worker has started stays in the cache, and one whose package has a newer copy.
const keepCopy, keepReplacedCopy = 24 * time.Hour, 15 * time.Minute

// CopyOfTest returns the test binary as the deterministic runtime builds it from the same source and flags. It calls slow if the
// standard library must be compiled. A build that ctx ends leaves its packages in Go's cache, so the next call continues it.
func (m Machine) CopyOfTest(ctx context.Context, b TestBinary, slow func()) (file string, err error) {
	if m.Cache == "" {
		return "", errNoCache
	}
	original, err := os.ReadFile(b.File)
	if err != nil {
		return "", err
	}
	copies, family := filepath.Join(m.Cache, "copies"), fingerprint(b.Packages...)
	file = filepath.Join(copies, fmt.Sprintf("%s-%.8x.test%s", family, sha256.Sum256(original), suffix()))
	if KeepCopy(file) == nil {
		return file, nil
	}
	if err := os.MkdirAll(copies, 0o777); err != nil {
		return "", err
	}
	pruneCopies(copies, family)
	unlock, err := filelock.LockUntil(ctx, file+".lock")
	if err != nil {
		return "", err
	}
	defer unlock()
	if KeepCopy(file) == nil { // another shard has built it
		return file, nil
	}
	return file, m.buildCopy(ctx, b, original, file, slow)
}

func (m Machine) buildCopy(ctx context.Context, b TestBinary, original []byte, file string, slow func()) error {
	t, err := m.Prepare(b.Dir)
	if err != nil {
		return err
	}
	draft, err := os.MkdirTemp(filepath.Dir(file), "draft-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(draft)
	built := filepath.Join(draft, filepath.Base(file))
	if err := t.buildTest(ctx, b, built, slow); err != nil {
		return cmp.Or(ctx.Err(), err)
	}
	// The check comes last, so that it also notices an edit during the build.
	if err := m.checkUnchanged(ctx, b, original, draft); err != nil {
		return cmp.Or(ctx.Err(), err)
	}
	return os.Rename(built, file)
}

// KeepCopy notes that a copy is in use, so that it stays in the cache.
func KeepCopy(file string) error { return os.Chtimes(file, time.Time{}, time.Now()) }

func pruneCopies(dir, family string) {
	files, _ := os.ReadDir(dir) // the build reports an unusable directory
	for _, f := range files {
		keep := keepCopy
		if strings.HasPrefix(f.Name(), family) {
			keep = keepReplacedCopy
		}
		if info, err := f.Info(); err == nil && time.Since(info.ModTime()) > keep {
			os.RemoveAll(filepath.Join(dir, f.Name()))
		}
	}
}

// buildTest compiles under a lock, because Go's cache does not share work that is in progress. It links without the lock.
func (t *Toolchain) buildTest(ctx context.Context, b TestBinary, file string, slow func()) error {
	flags, err := t.flagsOfCopy(b, filepath.Dir(file))
	if err != nil {
		return err
	}
	unlock, err := filelock.LockUntil(ctx, filepath.Join(t.machine.Cache, "copies.lock"))
	if err != nil {
		return err
	}
	defer unlock()
	c := t.Command(b.Dir, slices.Concat([]string{"test", "-c", "-x", "-vet=off", "-o", file}, flags, b.Packages)...)
	return follow(ctx, c, filepath.Dir(file), func(s step) bool {
		switch {
		case s.links():
			unlock()
		case s.compilesStandardLibrary() && slow != nil:
			slow()
			slow = nil
		}
		return true
	})
}

func (t *Toolchain) flagsOfCopy(b TestBinary, draft string) (flags []string, err error) {
	build := b.Build.KeepingTag(exact.Tag)
	ofGoFlags, _ := cmdline.ParseBuild(entries(t.goFlags))
	if own := cmp.Or(build.Overlay, ofGoFlags.Overlay); own != "" {
		if build.Overlay, err = t.listWith(own, b.Dir, draft); err != nil {
			return nil, err
		}
	}
	linker := strings.TrimSpace(cmp.Or(build.Value("ldflags"), ofGoFlags.Value("ldflags")) + " -w " + KeepSymbols)
	// The cover tool reads no overlay, so it would undo the patches of the standard library.
	covered := slices.DeleteFunc(slices.Clone(b.Covered), func(pkg string) bool { return slices.Contains(changedPackages(), pkg) })
	return slices.Concat(build.Args(), coverFlags(b.CoverMode, covered), []string{"-ldflags=" + linker}), nil
}

func coverFlags(mode string, covered []string) (flags []string) {
	if mode != "" {
		flags = append(flags, "-covermode="+mode)
	}
	if len(covered) > 0 {
		flags = append(flags, "-coverpkg="+strings.Join(covered, ","))
	}
	return flags
}

// listWith returns a file for -overlay that has the user's replacements too. The go command takes only one.
func (t *Toolchain) listWith(own, dir, draft string) (string, error) {
	if !filepath.IsAbs(own) {
		own = filepath.Join(dir, own)
	}
	theirs, theirErr := readList(own)
	ours, ourErr := readList(t.list)
	if err := errors.Join(theirErr, ourErr); err != nil {
		return "", err
	}
	all := map[string]string{}
	maps.Copy(all, theirs.Replace)
	maps.Copy(all, ours.Replace)
	text, _ := json.Marshal(replacements{all}) // strings always encode
	file := filepath.Join(draft, listName)
	return file, os.WriteFile(file, text, 0o666)
}
