//go:build linux && (amd64 || arm64)

package layer

import (
	"path"
	"syscall"
)

// These functions show guests the machine as the set-up has left it. They take absolute paths, and are for a paused layer.

// Origin says who has made a file.
type Origin uint8

// The origins.
const (
	OfMachine Origin = iota
	OfSetUp          // it has made, changed or removed the file, or a directory above it
	Kept             // see Keep
)

// OriginOf does not follow a symbolic link at the end of the path.
func OriginOf(name string) Origin {
	l := current
	if !IsActive() {
		return OfMachine
	}
	switch name, _ := l.resolve(name, false); {
	case isBelowAny(l.kept, name):
		return Kept
	case l.owns(name) || isBelowAny(l.temporaries, name):
		return OfSetUp
	}
	return OfMachine
}

// Virtual returns the path that a real one, such as the working directory, has in the view.
func Virtual(name string) string { return current.virtual(name) }

// Lstat takes a path without symbolic links before its last name, as do the next functions.
func Lstat(name string) (syscall.Stat_t, syscall.Errno) { return lstat(current.real(name)) }

// Readlink returns the target of a symbolic link.
func Readlink(name string) (string, syscall.Errno) { return readlink(current.real(name)) }

// List returns the sorted names in a directory.
func List(dir string) []string { return current.list(path.Clean(dir)) }

// Open opens a regular file for reading.
func Open(name string) (File, syscall.Errno) { return open(current.real(name), syscall.O_RDONLY, 0) }
