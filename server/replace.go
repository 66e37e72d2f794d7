package server

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// replaceFile writes a file whole, or not at all. An existing file keeps its mode, its owner and any symbolic link to it.
// A new one gets the mode and owner of like. If the owner cannot be kept, nothing is written.
func replaceFile(name, text string, like fs.FileInfo) error {
	if target, err := filepath.EvalSymlinks(name); err == nil {
		name = target
	}
	if existing, err := os.Stat(name); err == nil {
		like = existing
	}
	f, err := os.CreateTemp(filepath.Dir(name), filepath.Base(name)+".tmp-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	_, err = f.WriteString(text)
	if err = errors.Join(err, copyOwner(f, like), f.Chmod(like.Mode().Perm()), f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), name)
}
