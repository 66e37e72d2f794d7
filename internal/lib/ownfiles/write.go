package ownfiles

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// WriteFile writes a file whole: a reader sees the old one or the new one. A failure leaves no file behind, and its error
// names the file. The caller must have the right to replace it; see Replace.
func WriteFile(name string, data []byte) error {
	defer KeepTime(filepath.Dir(name))()
	tmp := TempName(name) // shards may share a directory
	f, err := os.Create(tmp)
	if err != nil {
		return WriteError(name, err)
	}
	_, err = f.Write(data)
	if err = cmp.Or(err, f.Close()); err == nil {
		err = os.Rename(tmp, name)
	}
	if err != nil {
		os.Remove(tmp)
	}
	return WriteError(name, err)
}

// Replace is WriteFile for a name that zoobreak has chosen in a directory that may be the user's.
func Replace(name string, data []byte) error {
	if err := Check(name); err != nil {
		return err
	}
	return WriteFile(name, data)
}

// WriteNamed is WriteFile for a file that the user has named as the output. A link, a pipe or a device such as /dev/stdout is
// written to, because a rename would delete it.
func WriteNamed(name string, data []byte) error {
	if info, err := os.Lstat(name); err == nil && !info.Mode().IsRegular() {
		return os.WriteFile(name, data, 0o666)
	}
	return WriteFile(name, data)
}

// WriteError makes an error of the file system name the path that the user knows, in place of a temporary or relative one.
// It returns any other error as it is.
func WriteError(name string, err error) error {
	var ofPath *fs.PathError
	var ofRename *os.LinkError
	switch {
	case errors.As(err, &ofPath):
		return &fs.PathError{Op: "write", Path: name, Err: ofPath.Err}
	case errors.As(err, &ofRename):
		return &fs.PathError{Op: "write", Path: name, Err: ofRename.Err}
	}
	return err
}
