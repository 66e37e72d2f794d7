//go:build linux && (amd64 || arm64)

package child

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
)

const emulationAdvice = "an emulator, as for an amd64 image in Docker on Apple silicon, or a sandbox such as gVisor can cause that; " +
	"use a container or a virtual machine for the machine's own processor"

// kernelRelease returns what uname -r prints, or "".
func kernelRelease() string {
	release, _ := os.ReadFile("/proc/sys/kernel/osrelease")
	return strings.TrimSpace(string(release))
}

// explainLaunch gives the cause and the remedy for a launcher that has ended. Its exit code is the errno of the call that failed.
func explainLaunch(status syscall.WaitStatus, release string) error {
	if status.Signaled() {
		return fmt.Errorf("the launcher died of a signal (%v); %s", status.Signal(), emulationAdvice)
	}
	switch errno := syscall.Errno(status.ExitStatus()); errno {
	case syscall.EINVAL, syscall.ENOSYS:
		return missingSeccomp(release)
	case syscall.EPERM, syscall.EACCES:
		return errors.New("seccomp is denied; in a container, add --security-opt seccomp=unconfined")
	case syscall.EBUSY:
		remedy := "run zoobreak outside the sandbox or container manager that intercepts system calls"
		if isWSL(release) {
			remedy = "WSL's mirrored networking holds it, so set networkingMode=nat in .wslconfig, and run wsl --shutdown"
		}
		return errors.New("this process is already under a seccomp listener, and Linux allows only one; " + remedy)
	case syscall.EBADF, syscall.EMFILE:
		return errors.New("the hard limit of open files is too low; raise it to 1024 or more")
	default:
		return fmt.Errorf("the launcher failed: %w", errno)
	}
}

// missingSeccomp blames the kernel's age only if its version shows that.
func missingSeccomp(release string) error {
	const feature = "seccomp user notification with killable waits"
	var major, minor int
	if _, err := fmt.Sscanf(release, "%d.%d", &major, &minor); err != nil {
		return fmt.Errorf("%s, which Linux has from 5.19 on, is missing; %s", feature, emulationAdvice)
	}
	if slices.Compare([]int{major, minor}, []int{5, 19}) >= 0 {
		return fmt.Errorf("the kernel, %s, is new enough, but %s is missing; %s", release, feature, emulationAdvice)
	}
	remedy := "install a newer kernel, such as linux-generic-hwe-22.04 on Ubuntu 22.04; a container has the kernel of its host"
	if isWSL(release) {
		remedy = "use WSL 2, and run wsl --update in Windows"
	}
	return fmt.Errorf("this is Linux %s, and %s needs 5.19 or later; %s", release, feature, remedy)
}

func isWSL(release string) bool { return strings.Contains(strings.ToLower(release), "microsoft") }
