//go:build !linux

package external

import "os"

func writePromptly(_ *os.File, b []byte) (rest []byte) { return b }

func awaitPromptAnswer(*os.File) {}
