package compose

import (
	"context"
	"path/filepath"
	"slices"

	"github.com/compose-spec/compose-go/v2/cli"

	"github.com/zoobreak/zoobreak/internal/lib/memlimit"
)

// admitSizes refuses the files of a project that do not fit into memory, because compose-go reads each one whole.
func admitSizes(o *cli.ProjectOptions) error {
	dir, err := o.GetWorkingDir()
	if err != nil {
		return err
	}
	for _, file := range slices.Concat(o.ConfigPaths, o.EnvFiles) {
		if err := memlimit.Admit(file); err != nil {
			return err
		}
	}
	return cli.WithResourceLoader(oversized{dir})(o)
}

// oversized is a loader.ResourceLoader that claims an included or extended file only to refuse it. It is not told which file
// names the path, and takes that to be in the project's directory.
type oversized struct{ dir string }

func (o oversized) admit(path string) error {
	if !filepath.IsAbs(path) {
		path = filepath.Join(o.dir, path)
	}
	return memlimit.Admit(path)
}

func (o oversized) Accept(path string) bool { return o.admit(path) != nil }

func (o oversized) Load(_ context.Context, path string) (string, error) { return path, o.admit(path) }

func (oversized) Dir(path string) string { return filepath.Dir(path) }
