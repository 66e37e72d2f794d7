//go:build !linux && !darwin

package filelock

import "errors"

// Lock fails on this system.
func Lock(string) (unlock func() error, err error) { return nil, errors.ErrUnsupported }
