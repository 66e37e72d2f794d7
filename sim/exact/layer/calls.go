//go:build linux && (amd64 || arm64)

package layer

import "syscall"

const (
	sysPidfdSendSignal = 424
	sysOpenat2         = 437
	sysFaccessat2      = 439
	sysFchmodat2       = 452
)

// PathCall says where a system call has its paths, and what it does to them.
type PathCall struct {
	Path, Second int  // argument numbers; Second is 0 if there is only one path
	At           bool // the argument before each path is the directory at which it starts
	Changes      bool
	Creates      bool // it gives its last path to a file
	Unlinks      bool // it takes its first path from a file

	flags    int  // the argument that may have AT_SYMLINK_NOFOLLOW, or 0
	noFollow bool // it is about a symbolic link itself
}

// PathCalls has the system calls that take paths. The flags of openat say whether it changes anything.
var PathCalls = map[uintptr]PathCall{
	syscall.SYS_OPENAT:     {Path: 1, At: true},
	sysOpenat2:             {Path: 1, At: true},
	sysFstatat:             {Path: 1, At: true, flags: 3},
	sysStatx:               {Path: 1, At: true, flags: 2},
	syscall.SYS_FACCESSAT:  {Path: 1, At: true},
	sysFaccessat2:          {Path: 1, At: true, flags: 3},
	syscall.SYS_READLINKAT: {Path: 1, At: true, noFollow: true},
	syscall.SYS_STATFS:     {},
	syscall.SYS_GETXATTR:   {},
	syscall.SYS_LGETXATTR:  {noFollow: true},
	syscall.SYS_CHDIR:      {},
	syscall.SYS_LISTXATTR:  {},
	syscall.SYS_LLISTXATTR: {noFollow: true},

	syscall.SYS_INOTIFY_ADD_WATCH: {Path: 1},

	syscall.SYS_MKDIRAT:      {Path: 1, At: true, Changes: true, Creates: true},
	syscall.SYS_MKNODAT:      {Path: 1, At: true, Changes: true, Creates: true},
	syscall.SYS_UNLINKAT:     {Path: 1, At: true, Changes: true, Unlinks: true},
	syscall.SYS_FCHMODAT:     {Path: 1, At: true, Changes: true},
	sysFchmodat2:             {Path: 1, At: true, Changes: true, flags: 3},
	syscall.SYS_FCHOWNAT:     {Path: 1, At: true, Changes: true, flags: 4},
	syscall.SYS_UTIMENSAT:    {Path: 1, At: true, Changes: true, flags: 3},
	syscall.SYS_SYMLINKAT:    {Path: 2, At: true, Changes: true, Creates: true},
	syscall.SYS_LINKAT:       {Path: 1, Second: 3, At: true, Changes: true, Creates: true},
	syscall.SYS_RENAMEAT:     {Path: 1, Second: 3, At: true, Changes: true, Creates: true, Unlinks: true},
	sysRenameat2:             {Path: 1, Second: 3, At: true, Changes: true, Creates: true, Unlinks: true},
	syscall.SYS_TRUNCATE:     {Changes: true},
	syscall.SYS_SETXATTR:     {Changes: true},
	syscall.SYS_LSETXATTR:    {Changes: true, noFollow: true},
	syscall.SYS_REMOVEXATTR:  {Changes: true},
	syscall.SYS_LREMOVEXATTR: {Changes: true, noFollow: true},
}
