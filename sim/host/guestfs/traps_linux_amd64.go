package guestfs

import "syscall"

const (
	sysFstatat       = syscall.SYS_NEWFSTATAT
	sysSyncfs        = 306
	sysRenameat2     = 316
	sysCopyFileRange = 326
	sysStatx         = 332
)

// olderChanges are calls that change a file and have been replaced by *at forms. They are refused.
var olderChanges = []uintptr{
	syscall.SYS_CREAT, syscall.SYS_MKDIR, syscall.SYS_RMDIR, syscall.SYS_UNLINK, syscall.SYS_RENAME, syscall.SYS_LINK, syscall.SYS_SYMLINK,
	syscall.SYS_CHMOD, syscall.SYS_CHOWN, syscall.SYS_LCHOWN, syscall.SYS_MKNOD, syscall.SYS_UTIME, syscall.SYS_UTIMES, syscall.SYS_FUTIMESAT,
}
