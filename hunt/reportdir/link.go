package reportdir

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/net/pcapng"
	"github.com/zoobreak/zoobreak/reports"
)

// ofRun are the large files that depend on the run alone. Commands replace them and never write into them, so sharing is safe.
var ofRun = []string{hunt.HistoryFile, hunt.TraceFile, pcapng.File, reports.OutputDir, Measures + ".svg", Measures + ".png"}

// LinkRun gives the directory of a finding the files of another finding of its run. They are hard links, so either directory
// stays complete when it is copied alone or the other is deleted. They become read-only, because an edit would change both.
func LinkRun(from, to string) error {
	return fs.WalkDir(os.DirFS(from), ".", func(name string, e fs.DirEntry, err error) error {
		top, _, _ := strings.Cut(name, "/")
		source, target := filepath.Join(from, name), filepath.Join(to, name)
		switch {
		case err != nil || !slices.Contains(ofRun, top):
			return err
		case e.IsDir():
			return os.Mkdir(target, 0o777)
		case e.Type().IsRegular():
			return linkReadOnly(source, target)
		}
		alias, err := os.Readlink(source) // of a file beside it
		if err != nil {
			return err
		}
		return os.Symlink(alias, target)
	})
}

func linkReadOnly(source, target string) error {
	info, err := os.Stat(source)
	if err == nil {
		err = os.Link(source, target)
	}
	if err != nil {
		return err
	}
	return os.Chmod(target, info.Mode()&^0o222)
}
