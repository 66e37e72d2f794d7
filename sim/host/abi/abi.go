package abi

// CallNames returns the names of the system calls, by number. An unused number has none.
func CallNames() []string {
	const firstShared = 424
	names := make([]string, firstShared)
	copy(names, ownCalls)
	return append(names, sharedCalls...)
}

// sharedCalls have the same numbers on all architectures.
var sharedCalls = []string{
	"pidfd_send_signal", "io_uring_setup", "io_uring_enter", "io_uring_register", "open_tree", "move_mount", "fsopen", "fsconfig", "fsmount", "fspick",
	"pidfd_open", "clone3", "close_range", "openat2", "pidfd_getfd", "faccessat2", "process_madvise", "epoll_pwait2", "mount_setattr", "quotactl_fd",
	"landlock_create_ruleset", "landlock_add_rule", "landlock_restrict_self", "memfd_secret", "process_mrelease", "futex_waitv", "set_mempolicy_home_node", "cachestat", "fchmodat2",
}

// movedFlags are the flags of open whose values differ: O_DIRECT, O_LARGEFILE, O_DIRECTORY and O_NOFOLLOW.
type movedFlags [4]int

// portableFlags are the values that the simulated file system takes.
var portableFlags = movedFlags{0x4000, 0x8000, 0x10000, 0x20000}

// PortableFlags translates a program's flags of open for the simulated file system.
func PortableFlags(native int) int { return translate(native, nativeFlags, portableFlags) }

// NativeFlags undoes PortableFlags.
func NativeFlags(portable int) int { return translate(portable, portableFlags, nativeFlags) }

func translate(flags int, from, to movedFlags) int {
	translated := flags &^ (from[0] | from[1] | from[2] | from[3])
	for i, bit := range from {
		if flags&bit != 0 {
			translated |= to[i]
		}
	}
	return translated
}

// Assign sets a field of struct stat whose width differs.
func Assign[T int32 | int64 | uint32 | uint64](field *T, n int) { *field = T(n) }
