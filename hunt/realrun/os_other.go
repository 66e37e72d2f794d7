//go:build !unix

package realrun

import (
	"errors"
	"os"
	"os/exec"
	"syscall"
)

var errPlatform = errors.New("a run in real time needs the signals of Unix; on Windows, use WSL")

func startGroup(*exec.Cmd) error     { return errPlatform }
func (*group) signal(syscall.Signal) {}
func (*group) stop(bool)             {}
func onReadable(*os.File, func())    {}
func readNow(*os.File, []byte) int   { return 0 }
