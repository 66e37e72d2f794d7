package fs

import "regexp"

// lockFile matches the files that only say which process runs. A program expects to lose them at a reboot.
var lockFile = regexp.MustCompile(`(?i)[./_-](pid|lock|lck)(file)?$`)

// WrittenFile returns the path of a file that has data and is no lock file, or "". It prefers one that was synced, and changes nothing about the run.
func (d *Disk) WrittenFile() (path string, synced bool) {
	d.eachFile(func(p string, n *node) {
		if n.size > 0 && (path == "" || !synced && n.syncs > 0) && !lockFile.MatchString(p) {
			path, synced = p, n.syncs > 0
		}
	})
	return path, synced
}

// WasUsed reports whether a file or a directory has been created in the root, even one that is gone again.
func (d *Disk) WasUsed() bool { return d.inodes > d.root.number }

// WrittenFiles returns the paths of all files that have data and are no lock files. Those of the disk's own root are relative.
func (d *Disk) WrittenFiles() (paths []string) {
	d.eachFile(func(p string, n *node) {
		if n.size > 0 && !lockFile.MatchString(p) {
			paths = append(paths, p)
		}
	})
	return paths
}
