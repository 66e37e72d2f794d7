package container

import (
	"errors"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
)

// Root is the files with which a container begins.
//
// Invariant: the real kernel never follows a link in it, because an absolute one would lead to a file of the real machine.
type Root struct {
	Dir   string // real
	Binds []Bind // a later one covers an earlier one
}

// Bind is a real file or directory at a path of a container. Neither path has a link. Programs change only their own copy.
type Bind struct {
	Source, Target string

	isImageVolume bool // it shows a VOLUME of the image inside another bind
}

func within(name, dir string) bool {
	rest, below := strings.CutPrefix(name, dir)
	return below && (rest == "" || rest[0] == '/')
}

// Real returns the real path of a clean absolute one that has no link before its last name.
func (r Root) Real(name string) (file string, isBound bool) {
	for _, b := range slices.Backward(r.Binds) {
		if within(name, b.Target) {
			return b.Source + name[len(b.Target):], !b.isImageVolume
		}
	}
	return r.Dir + name, false
}

// Resolve follows the links in a path as if this were the root directory. The result need not exist.
func (r Root) Resolve(name string) (string, error) {
	const maxLinks = 40
	at, rest := "/", name
	for links := 0; rest != ""; {
		var step string
		step, rest, _ = strings.Cut(strings.TrimLeft(rest, "/"), "/")
		next := path.Join(at, step)
		file, _ := r.Real(next)
		target, err := os.Readlink(file)
		if err != nil {
			at = next
			continue
		}
		if links++; links > maxLinks {
			return "", fmt.Errorf("%s leads through a loop of symbolic links", name)
		}
		if path.IsAbs(target) {
			at = "/"
		}
		rest = target + "/" + rest
	}
	return at, nil
}

// Find returns the real path of any path. For a loop of links that is "", which names no file.
func (r Root) Find(name string) (file string, isBound bool) {
	resolved, err := r.Resolve(name)
	if err != nil {
		return "", false
	}
	return r.Real(resolved)
}

// readSmallFile refuses a FIFO, on which a read would block.
func (r Root) readSmallFile(name string) ([]byte, error) {
	const maxSize = 16 << 20
	file, _ := r.Find(name)
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || info.Size() > maxSize {
		return nil, errors.Join(err, os.ErrInvalid)
	}
	return os.ReadFile(file)
}
