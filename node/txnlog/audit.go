package txnlog

import (
	"slices"

	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/internal/invariant"
)

// Audit fails an assertion if the directory holds more than retention allows. All operations that f has returned must be done.
func (f *Files) Audit(d disk.Reader) {
	names, err := d.List()
	invariant.That(err == nil, "the data directory can be listed")
	for _, name := range names {
		small := slices.Contains([]string{acceptedEpochFile, currentEpochFile, configFile, manifestFile}, name)
		invariant.That(small || !ours(name) || f.manifest.names(name), "no file is left over\n%s", name)
	}
	m, obsolete := &f.manifest, 0
	for _, l := range m.logs {
		if len(m.snapshots) > 0 && l.last <= m.snapshots[0] {
			obsolete++
		}
	}
	invariant.That(len(m.snapshots) <= f.cfg.KeepSnapshots, "only the configured number of snapshots is retained")
	invariant.That(obsolete <= 1, "logs before the oldest snapshot are removed") // a truncation can make one obsolete
	if l := f.open(); l != nil {
		size, err := d.Size(l.name())
		room := size - int64(f.size)
		invariant.That(err == nil && room >= 0 && room <= f.cfg.Preallocate && (f.cfg.Preallocate == 0 || size%f.cfg.Preallocate == 0), "the open log grows in steps of the preallocation")
	}
}
