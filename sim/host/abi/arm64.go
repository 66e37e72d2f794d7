//go:build arm64

package abi

import (
	"debug/elf"
	"fmt"
)

// The names of the architecture.
const (
	Machine     = "aarch64" // as uname gives it
	ELFMachine  = elf.EM_AARCH64
	SeccompArch = 0xc00000b7 // AUDIT_ARCH_AARCH64
	JavaArch    = "aarch64"  // as in the directories of Java 8
)

// FewestShadowPages is the option with the least value that a JVM accepts.
const FewestShadowPages = "-XX:StackShadowPages=20"

// MayExecute reports whether the kernel is asked to execute a binary for a processor. On a Mac it would start an emulator for
// amd64, whose generated code reads the real counter.
func MayExecute(m elf.Machine) bool { return m == ELFMachine }

// The calls that package syscall lacks, or names differently, on some architecture.
const (
	SysFstatat, SysStatx, SysRenameat2, SysGetcpu = 79, 291, 276, 168
	SysProcessVMReadv, SysProcessVMWritev         = 270, 271
	SysSeccomp, SysMemfdCreate                    = 277, 279
)

// These calls do not exist here. Their numbers are far beyond the last real one.
const (
	SysOpen = 1<<20 + iota
	SysCreat
	SysStat
	SysMkdir
	SysUnlink
	SysRename
	SysFork
	SysVfork
	SysTime
)

// The arguments of clone that have the address of the new thread's id, and its thread pointer.
const CloneChildID, CloneTLS = 4, 3

var nativeFlags = movedFlags{0x10000, 0x20000, 0x4000, 0x8000}

// SemaphoreTimes is the part of struct semid_ds that has the times, in seconds.
type SemaphoreTimes struct{ Operated, Changed int64 }

// InPlans is what a plan of real processes records of the architecture.
const InPlans = "arm64"

// FreesLazily is false, as in a kernel without MADV_FREE. Old kernels of arm64 lost such pages in a fork, so programs such as Redis
// test that advice with /proc/self/smaps, which a simulated host lacks, and refuse to start if they cannot.
const FreesLazily = false

// MinSignalStack has room for the longest registers of SVE.
const MinSignalStack = 12288

// StartsUnderPtrace says whether each new program is stopped before its first instruction, to hide features from it.
const StartsUnderPtrace = true

// ShownFeatures returns what a program sees of an entry of the real auxiliary vector. It sees at most the features of CPUInfo,
// which are those of Armv8.2. So libraries choose the same code on all current processors, and none that reads the processor's
// model, or keeps state which a snapshot or a parked thread would lose: SVE, SME, pointer authentication and memory tags.
func ShownFeatures(kind, value uint64) uint64 {
	const hwcap, hwcap2, hwcap3, hwcap4, signalStack = 16, 26, 29, 30, 51
	const armv82 = 0x1197fb
	switch kind {
	case hwcap:
		return value & armv82
	case hwcap2, hwcap3, hwcap4:
		return 0
	case signalStack: // it grows with SVE, and the loader reads it before its first call
		return MinSignalStack
	}
	return value
}

// CPUInfo is /proc/cpuinfo. Implementer 0 is reserved for software, so no program tunes itself for a real model.
const CPUInfo = `processor	: 0
BogoMIPS	: 2000.00
Features	: fp asimd aes pmull sha1 sha2 crc32 atomics fphp asimdhp asimdrdm lrcpc dcpop asimddp
CPU implementer	: 0x00
CPU architecture: 8
CPU variant	: 0x0
CPU part	: 0x000
CPU revision	: 0

`

// Processor returns the model and the features from the fields of the real /proc/cpuinfo.
func Processor(fields map[string]string) (model, features string) {
	return fmt.Sprintf("arm64 implementer %s part %s", fields["CPU implementer"], fields["CPU part"]), fields["Features"]
}

var ownCalls = []string{
	0: "io_setup", "io_destroy", "io_submit", "io_cancel", "io_getevents", "setxattr", "lsetxattr", "fsetxattr", "getxattr", "lgetxattr",
	10: "fgetxattr", "listxattr", "llistxattr", "flistxattr", "removexattr", "lremovexattr", "fremovexattr", "getcwd", "lookup_dcookie", "eventfd2",
	20: "epoll_create1", "epoll_ctl", "epoll_pwait", "dup", "dup3", "fcntl", "inotify_init1", "inotify_add_watch", "inotify_rm_watch", "ioctl",
	30: "ioprio_set", "ioprio_get", "flock", "mknodat", "mkdirat", "unlinkat", "symlinkat", "linkat", "renameat", "umount2",
	40: "mount", "pivot_root", "nfsservctl", "statfs", "fstatfs", "truncate", "ftruncate", "fallocate", "faccessat", "chdir",
	50: "fchdir", "chroot", "fchmod", "fchmodat", "fchownat", "fchown", "openat", "close", "vhangup", "pipe2",
	60: "quotactl", "getdents64", "lseek", "read", "write", "readv", "writev", "pread64", "pwrite64", "preadv",
	70: "pwritev", "sendfile", "pselect6", "ppoll", "signalfd4", "vmsplice", "splice", "tee", "readlinkat", "newfstatat",
	80: "fstat", "sync", "fsync", "fdatasync", "sync_file_range", "timerfd_create", "timerfd_settime", "timerfd_gettime", "utimensat", "acct",
	90: "capget", "capset", "personality", "exit", "exit_group", "waitid", "set_tid_address", "unshare", "futex", "set_robust_list",
	100: "get_robust_list", "nanosleep", "getitimer", "setitimer", "kexec_load", "init_module", "delete_module", "timer_create", "timer_gettime", "timer_getoverrun",
	110: "timer_settime", "timer_delete", "clock_settime", "clock_gettime", "clock_getres", "clock_nanosleep", "syslog", "ptrace", "sched_setparam", "sched_setscheduler",
	120: "sched_getscheduler", "sched_getparam", "sched_setaffinity", "sched_getaffinity", "sched_yield", "sched_get_priority_max", "sched_get_priority_min", "sched_rr_get_interval", "restart_syscall", "kill",
	130: "tkill", "tgkill", "sigaltstack", "rt_sigsuspend", "rt_sigaction", "rt_sigprocmask", "rt_sigpending", "rt_sigtimedwait", "rt_sigqueueinfo", "rt_sigreturn",
	140: "setpriority", "getpriority", "reboot", "setregid", "setgid", "setreuid", "setuid", "setresuid", "getresuid", "setresgid",
	150: "getresgid", "setfsuid", "setfsgid", "times", "setpgid", "getpgid", "getsid", "setsid", "getgroups", "setgroups",
	160: "uname", "sethostname", "setdomainname", "getrlimit", "setrlimit", "getrusage", "umask", "prctl", "getcpu", "gettimeofday",
	170: "settimeofday", "adjtimex", "getpid", "getppid", "getuid", "geteuid", "getgid", "getegid", "gettid", "sysinfo",
	180: "mq_open", "mq_unlink", "mq_timedsend", "mq_timedreceive", "mq_notify", "mq_getsetattr", "msgget", "msgctl", "msgrcv", "msgsnd",
	190: "semget", "semctl", "semtimedop", "semop", "shmget", "shmctl", "shmat", "shmdt", "socket", "socketpair",
	200: "bind", "listen", "accept", "connect", "getsockname", "getpeername", "sendto", "recvfrom", "setsockopt", "getsockopt",
	210: "shutdown", "sendmsg", "recvmsg", "readahead", "brk", "munmap", "mremap", "add_key", "request_key", "keyctl",
	220: "clone", "execve", "mmap", "fadvise64", "swapon", "swapoff", "mprotect", "msync", "mlock", "munlock",
	230: "mlockall", "munlockall", "mincore", "madvise", "remap_file_pages", "mbind", "get_mempolicy", "set_mempolicy", "migrate_pages", "move_pages",
	240: "rt_tgsigqueueinfo", "perf_event_open", "accept4", "recvmmsg",
	260: "wait4", "prlimit64", "fanotify_init", "fanotify_mark", "name_to_handle_at", "open_by_handle_at", "clock_adjtime", "syncfs", "setns", "sendmmsg",
	270: "process_vm_readv", "process_vm_writev", "kcmp", "finit_module", "sched_setattr", "sched_getattr", "renameat2", "seccomp", "getrandom", "memfd_create",
	280: "bpf", "execveat", "userfaultfd", "membarrier", "mlock2", "copy_file_range", "preadv2", "pwritev2", "pkey_mprotect", "pkey_alloc",
	290: "pkey_free", "statx", "io_pgetevents", "rseq", "kexec_file_load",
}
