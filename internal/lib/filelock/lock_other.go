//go:build !linux

package filelock

import "errors"

// Lock fails, because only real processes need it.
func Lock(string) (unlock func() error, err error) {
	return nil, errors.New("files are locked on Linux only")
}
