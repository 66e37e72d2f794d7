package guestfs

import "syscall"

const (
	sysFstatat       = syscall.SYS_FSTATAT
	sysSyncfs        = 267
	sysRenameat2     = 276
	sysCopyFileRange = 285
	sysStatx         = 291
)

// olderChanges is empty: this architecture has only the *at forms.
var olderChanges []uintptr
