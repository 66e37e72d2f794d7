//go:build !unix

package server

import (
	"io/fs"
	"os"
)

// copyOwner does nothing: here a new file inherits who may use it from its directory.
func copyOwner(*os.File, fs.FileInfo) error { return nil }
