//go:build !linux

package goclient

import "os"

func standardInput() *os.File { return os.Stdin }
