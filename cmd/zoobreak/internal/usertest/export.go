package usertest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
)

// thirdParty is where an export has the modules that go.mod replaces by directories.
const thirdParty = "third_party"

// Export copies the test into a directory that is not there yet: a module of the same name, which has the packages that the test
// needs, its testdata, the versions that it was built with, no other test, and the plan, so that go test shows the failure.
// What go.mod takes from directories of this machine goes with it.
func (t *Test) Export(r *hunt.Repro, dir string) error {
	b, err := t.build()
	if err != nil {
		return err
	}
	if err := b.ownsTestdata(); err != nil {
		return err
	}
	return writeWhole(dir, func() error {
		if err := b.copy(r, dir); err != nil {
			return err
		}
		return b.redirect(dir, func(m goModule, from string) (string, error) {
			to := path.Join(thirdParty, m.Path, m.Version)
			return "./" + to, b.copyModule(from, filepath.Join(dir, to))
		})
	})
}

// ownsTestdata names a link in testdata that leads out of the module, if there is one: an export is for other people.
func (b *build) ownsTestdata() error {
	data, err := b.testdata()
	if err != nil {
		return err
	}
	root, err := filepath.EvalSymlinks(b.root)
	if err != nil {
		return err
	}
	for _, name := range data {
		file := filepath.Join(b.Dir, name)
		target, err := filepath.EvalSymlinks(file)
		if err != nil {
			return err
		}
		if below, err := filepath.Rel(root, target); err != nil || !filepath.IsLocal(below) {
			return fmt.Errorf("%s links outside the module, to %s: if that may be shared, replace the link with a copy", file, target)
		}
	}
	return nil
}

// writeWhole lets write make a directory that is not there yet, and leaves nothing of it if that fails.
func writeWhole(dir string, write func() error) error {
	switch _, err := os.Lstat(filepath.Clean(dir)); {
	case err == nil:
		return fmt.Errorf("%s already exists", dir)
	case !errors.Is(err, fs.ErrNotExist):
		return err
	}
	if err := write(); err != nil {
		return errors.Join(err, os.RemoveAll(filepath.Clean(dir)))
	}
	return nil
}

// copy writes the test's own module, with the plan.
func (b *build) copy(r *hunt.Repro, dir string) error {
	data, err := b.testdata()
	if err != nil {
		return err
	}
	c := copier{from: b.root, to: dir, keep: strings.Split(b.Name, "/")[0], names: map[string]string{}}
	for _, p := range b.packages {
		c.names[p.ImportPath] = p.Name
	}
	for _, p := range b.packagesIn(b.root) {
		c.copy(p, p.ImportPath == b.Path)
	}
	for _, name := range data {
		c.file(filepath.Join(b.own, name), nil)
	}
	c.file("go.mod", nil)
	c.matching("go.sum")
	if c.err != nil {
		return c.err
	}
	return writeAll(dir, map[string]string{
		filepath.Join(b.own, b.exported()): string(r.JSON()),
		"README.md":                        b.readme(r, filepath.ToSlash(b.own)),
	})
}

// copyModule copies what the test needs of a module in another directory. The go command reads its go.mod even if that is nothing.
func (b *build) copyModule(from, to string) error {
	c := copier{from: from, to: to}
	for _, p := range b.packagesIn(from) {
		c.copy(p, false)
	}
	c.matching("go.mod", "LICENSE*", "COPYING*", "NOTICE*")
	return c.err
}

// exported is where a copy has the plan, below the package.
func (t *Test) exported() string {
	return filepath.Join(kept, hunt.FileName(t.Name)+"-exported.json")
}

// Copy is an exported test.
type Copy struct {
	Dir, Path string // of its package
	Plan      string // below Dir
}

// CopyWith exports the test, and gives it another version of a module that it uses.
func (t *Test) CopyWith(r *hunt.Repro, dir, module, version string) (c Copy, err error) {
	b, err := t.build()
	if err != nil {
		return c, err
	}
	err = writeWhole(dir, func() error { return b.copy(r, dir) })
	if err == nil { // the copy stays on this machine, and what is compiled of those directories stays good
		err = b.redirect(dir, func(_ goModule, from string) (string, error) { return from, nil })
	}
	c = Copy{filepath.Join(dir, b.own), t.Path, t.exported()}
	if err == nil {
		err = t.pin(c, module, version)
	}
	return c, err
}

// pin makes the copy take one version of a module. To require it would not do: a newer one that another module requires wins, and
// so does any replacement, all of which this one overwrites.
func (t *Test) pin(c Copy, module, version string) error {
	if _, err := run(c.Dir, "mod", "edit", "-replace="+module+"="+module+"@"+version); err != nil {
		return err
	}
	_, err := packagesOf(c.Dir, t.flags("-mod=mod", "-test", ".")...) // which fetches it, and adds what it needs to go.mod and go.sum
	return err
}

// redirect changes the go.mod of a copy: each module that it replaces by a directory is taken from where place says.
func (b *build) redirect(dir string, place func(m goModule, from string) (string, error)) error {
	out, err := run(dir, "mod", "edit", "-json")
	if err != nil {
		return err
	}
	var mod struct{ Replace []struct{ Old, New goModule } }
	if err := json.Unmarshal(out, &mod); err != nil {
		return err
	}
	for _, r := range mod.Replace {
		if r.New.Version != "" {
			continue
		}
		from := filepath.Clean(r.New.Path)
		if !filepath.IsAbs(from) {
			from = filepath.Join(b.root, from)
		}
		to, err := place(r.Old, from)
		if err != nil {
			return err
		}
		if _, err := run(dir, "mod", "edit", "-replace="+r.Old.String()+"="+to); err != nil {
			return err
		}
	}
	return nil
}

func (t *Test) readme(r *hunt.Repro, own string) string {
	where := cmdline.Go.With("test")
	if r.NeedsTierB() {
		where = cmdline.Program("zoobreak").With("test", "--tier", "B")
	}
	where = where.With(t.flags()...)
	if own != "." {
		where = where.With("./" + own)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "# %s fails\n\n    %s\n\nshows it: `%s`", t.Name, where, r.Signature)
	if r.Class != "" {
		fmt.Fprintf(&b, ", a %s", r.Class)
	}
	fmt.Fprintf(&b, ".\n\nThe test runs the code in this folder, unmodified, as several clients of a simulated ZooKeeper ensemble, under the faults of\n`%s`.\nNothing has to be installed or started. The output has a timeline, and the path of a full report.\n", filepath.ToSlash(filepath.Join(own, kept)))
	if r.Tier == "A" {
		b.WriteString("\nOn the stock Go runtime a replay can occasionally differ: if it passes, run it again with `-count=5`.\n")
	}
	if r.Go != "" {
		fmt.Fprintf(&b, "\nIt was seen with %s. After a fix the test passes, and continues to look for other failures.\n", r.Go)
	}
	return b.String()
}

// copier copies files of a module, and keeps the first error.
type copier struct {
	from, to string
	keep     string            // the test function
	names    map[string]string // of packages, by import path
	err      error
}

// copy copies what a package is built of, and of the tested one also its tests.
func (c *copier) copy(p goPackage, tested bool) {
	dir, err := filepath.Rel(c.from, p.Dir)
	if err != nil {
		c.err = cmp.Or(c.err, err)
		return
	}
	for _, name := range p.files() {
		c.file(filepath.Join(dir, name), nil)
	}
	if !tested {
		return
	}
	for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
		c.file(filepath.Join(dir, name), func(source []byte) ([]byte, error) { return only(source, c.keep, c.names) })
	}
	for _, name := range slices.Concat(p.TestEmbedFiles, p.XTestEmbedFiles) {
		c.file(filepath.Join(dir, name), nil)
	}
}

// matching copies the files at the top of the module that fit a pattern, if there are any.
func (c *copier) matching(patterns ...string) {
	for _, pattern := range patterns {
		names, _ := fs.Glob(os.DirFS(c.from), pattern) // only a malformed pattern fails
		for _, name := range names {
			if !isDir(filepath.Join(c.from, name)) {
				c.file(name, nil)
			}
		}
	}
}

func (c *copier) file(name string, change func([]byte) ([]byte, error)) {
	if c.err != nil {
		return
	}
	from := filepath.Join(c.from, name)
	b, err := os.ReadFile(from)
	if err == nil && change != nil {
		b, err = change(b)
	}
	to := filepath.Join(c.to, name)
	if err == nil {
		err = os.MkdirAll(filepath.Dir(to), 0o777)
	}
	if err == nil {
		err = os.WriteFile(to, b, modeOf(from))
	}
	c.err = err
}

// modeOf is the mode for a copy of a file. A script stays one; what is of the module cache can be written again.
func modeOf(file string) fs.FileMode {
	if info, err := os.Stat(file); err == nil && info.Mode()&0o111 != 0 {
		return 0o777
	}
	return 0o666
}
