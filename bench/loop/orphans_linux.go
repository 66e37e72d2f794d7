package main

import (
	"syscall"
	"time"
)

// adoptOrphans makes this process the parent of those that outlive their own, as a checker of properties does for a moment.
// The kernel does not add their time to that of the command.
func adoptOrphans() error {
	const setChildSubreaper = 36
	if _, _, errno := syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0); errno != 0 {
		return errno
	}
	return nil
}

// awaitOrphans returns their processor time. No command may be running.
func awaitOrphans() (total time.Duration) {
	for {
		var usage syscall.Rusage
		if _, err := syscall.Wait4(-1, nil, syscall.WALL, &usage); err != nil && err != syscall.EINTR {
			return total
		}
		total += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
}
