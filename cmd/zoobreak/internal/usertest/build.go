package usertest

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/zoobreak/zoobreak/hunt"
)

// build is what a test is built of.
type build struct {
	*Test
	root, own string      // the directory of its module, and below that of its package
	packages  []goPackage // that it needs, its own among them
}

func (t *Test) build() (*build, error) {
	all, err := packagesOf(t.Dir, t.flags("-test", ".")...)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(p goPackage) bool { return p.ImportPath == t.Path })
	if i < 0 || all[i].Module == nil {
		return nil, fmt.Errorf("the package %s is in no module", t.Path)
	}
	tested := all[i]
	// The go command makes three more of the tested package, for its tests: they have no files that it does not name.
	all = slices.DeleteFunc(all, func(p goPackage) bool { return p.Dir == tested.Dir && p.ImportPath != t.Path })
	own, err := filepath.Rel(tested.Module.Dir, tested.Dir)
	return &build{t, tested.Module.Dir, own, all}, err
}

// packagesIn are those of the module in a directory.
func (b *build) packagesIn(dir string) []goPackage {
	return slices.DeleteFunc(slices.Clone(b.packages), func(p goPackage) bool { return p.Module == nil || p.Module.Dir != dir })
}

// Uses says that the test is not built of a module besides its own, if it is not.
func (t *Test) Uses(module string) error {
	b, err := t.build()
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(b.packages, func(p goPackage) bool { return p.Module != nil && p.Module.Path == module && p.Module.Dir != b.root }) {
		return fmt.Errorf("%s is not a dependency of the test %s of %s", module, t.Name, t.Path)
	}
	return nil
}

// testdata names the files that the test may read, below its package. Saved plans are not among them: they are what came of it.
func (t *Test) testdata() ([]string, error) {
	if !isDir(filepath.Join(t.Dir, "testdata")) {
		return nil, nil
	}
	all, err := filesBelow(t.Dir, "testdata")
	return slices.DeleteFunc(all, func(name string) bool {
		return filepath.Dir(name) == kept && filepath.Ext(name) == ".json" && name != hunt.Acceptances
	}), err
}

// filesBelow follows links, as a test that reads the files does. One that leads nowhere is no file.
func filesBelow(root, name string) (all []string, err error) {
	switch info, err := os.Stat(filepath.Join(root, name)); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil
	case err != nil:
		return nil, err
	case !info.IsDir():
		return []string{name}, nil
	}
	entries, err := os.ReadDir(filepath.Join(root, name))
	for _, e := range entries {
		more, err := filesBelow(root, filepath.Join(name, e.Name()))
		if err != nil {
			return nil, err
		}
		all = append(all, more...)
	}
	return all, err
}

func isDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}
