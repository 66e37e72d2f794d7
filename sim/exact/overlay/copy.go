package overlay

import (
	"path/filepath"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/self"
)

// Copy returns the calling program, whose package main this is, built by the toolchain from
// the same source. It is built once for each program; building is called before that.
func (t *Toolchain) Copy(main string, building func()) (file string, err error) {
	return self.Rebuild{
		Main: main, BuiltBy: self.StockGo, Go: t.Command, Key: fingerprint(t.Release),
		Cache: filepath.Join(t.machine.Cache, "bin"), Keep: 7 * 24 * time.Hour, Building: building, Progress: t.Progress,
	}.Copy()
}
