package self

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"

	"github.com/zoobreak/zoobreak/internal/lib/release"
)

// Info identifies a build of the zoobreak command.
type Info struct {
	Version   string // of the package or the module, or "(devel)"
	Revision  string // the commit, or "unknown"
	Published bool   // it was built from a downloaded module, which Version names exactly
	Go        string
}

// Version describes the running zoobreak command.
func Version() Info {
	build, _ := debug.ReadBuildInfo()
	v := versionOf(build)
	v.Version, v.Revision = cmp.Or(release.Version, v.Version), cmp.Or(release.Revision, v.Revision)
	return v
}

var pseudoVersion = regexp.MustCompile(`[-.]\d{14}-([0-9a-f]{12})(\+|$)`)

func versionOf(build *debug.BuildInfo) Info {
	v := Info{Version: "(devel)", Revision: "unknown", Go: runtime.Version()}
	if build == nil || build.Main.Path != Module {
		return v
	}
	if m := build.Main; m.Version != "" && m.Replace == nil { // the version of a replaced module is only what go.mod asked for
		v.Version, v.Published = m.Version, m.Sum != ""
	}
	if m := pseudoVersion.FindStringSubmatch(v.Version); m != nil && m[1] != "000000000000" {
		v.Revision = m[1]
	}
	for _, s := range build.Settings {
		if s.Key == "vcs.revision" {
			v.Revision = s.Value
		}
	}
	return v
}

// BuiltIn returns the root of the source that this program was compiled from, if that is still on this machine. It may
// have been edited since.
func BuiltIn() (dir string, ok bool) {
	_, file, _, _ := runtime.Caller(0)
	dir = filepath.Join(filepath.Dir(file), "..", "..", "..")
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return dir, err == nil && filepath.IsAbs(dir)
}

// Source returns the root of this version's source: in the current module, where it was compiled, or downloaded.
func Source() (dir string, err error) {
	if err := NeedGo(); err != nil {
		return "", err
	}
	if here, ok := InModule(); ok && here.Dir != "" {
		return here.Dir, nil
	}
	if dir, ok := BuiltIn(); ok {
		return dir, nil
	}
	v := Version()
	if !v.Published {
		return "", errors.New("the source of this zoobreak is neither in the current module nor where it was built")
	}
	download := exec.Command("go", "mod", "download", "-json", Module+"@"+v.Version)
	download.Dir = os.TempDir() // in the user's module it could change go.sum
	out, err := download.Output()
	var module struct{ Dir, Error string }
	if json.Unmarshal(out, &module) == nil && module.Error != "" {
		err = errors.New(module.Error)
	}
	if err != nil {
		return "", fmt.Errorf("downloading the source of zoobreak %s: %w", v.Version, err)
	}
	return module.Dir, nil
}
