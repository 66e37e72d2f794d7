package simdisk

import (
	"maps"
	"slices"
)

// Backup is a copy of the files of a disk at one instant, including what was not synced yet.
type Backup struct{ files map[string]*file }

// Backup copies the files as the process sees them.
func (d *Disk) Backup() Backup { return Backup{copyFiles(d.names)} }

// Restore replaces all files by durable copies of those in the backup. The zero Backup is an empty disk.
func (d *Disk) Restore(b Backup) {
	d.mustBeDown("restored")
	d.directory = directory{names: copyFiles(b.files)}
	d.durable = maps.Clone(d.names)
}

func copyFiles(files map[string]*file) map[string]*file {
	copies := map[string]*file{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		f := files[name]
		copies[name] = newFile(f.sector, f.life, slices.Clone(f.bytes()))
	}
	return copies
}
