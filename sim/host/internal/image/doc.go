// Package image is what a simulated host has installed: the real machine's files or a container's, and over them those of its role. It is
// the fs.Lower of the host's private layer.
//
// It only reads. Every real descriptor that it opens is read-only and has no position, and it opens nothing but regular
// files and directories.
//
// Owns: which real files a host sees, and with which owner and content; the cache of installed files.
//
// Does not own: what programs change (sim/host/machine/fs), or /proc, /sys and /dev.
//
// May import: sim/host/container, sim/host/machine/fs, sim/host/view, internal/lib/ownfiles. It is outside the pure zone, because it reads real files.
//
// Start reading at: Image.Lookup.
package image
