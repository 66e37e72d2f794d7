//go:build !arm64

package abi

import "debug/elf"

// The names of the architecture.
const (
	Machine     = "x86_64" // as uname gives it
	ELFMachine  = elf.EM_X86_64
	SeccompArch = 0xc000003e // AUDIT_ARCH_X86_64
	JavaArch    = "amd64"    // as in the directories of Java 8
)

// FewestShadowPages is the option with the least value that a JVM accepts.
const FewestShadowPages = "-XX:StackShadowPages=10"

// MayExecute reports whether the kernel is asked to execute a binary for a processor. Here it decides by itself.
func MayExecute(elf.Machine) bool { return true }

// The calls that package syscall lacks, or names differently, on some architecture.
const (
	SysOpen, SysCreat, SysStat, SysFstatat, SysStatx = 2, 85, 4, 262, 332
	SysMkdir, SysUnlink, SysRename, SysRenameat2     = 83, 87, 82, 316
	SysFork, SysVfork, SysTime, SysGetcpu            = 57, 58, 201, 309
	SysProcessVMReadv, SysProcessVMWritev            = 310, 311
	SysSeccomp, SysMemfdCreate                       = 317, 319
)

// The arguments of clone that have the address of the new thread's id, and its thread pointer.
const CloneChildID, CloneTLS = 3, 4

var nativeFlags = portableFlags

// SemaphoreTimes is the part of struct semid_ds that has the times, in seconds.
type SemaphoreTimes struct{ Operated, _, Changed, _ int64 }

// InPlans is what a plan of real processes records of the architecture: see engine.ArchitectureOf.
const InPlans = ""

// FreesLazily says that madvise takes MADV_FREE. Stored plans have it.
const FreesLazily = true

// MinSignalStack has room for the registers of AVX-512. A program must ask before it may use those of AMX.
const MinSignalStack = 4096

// StartsUnderPtrace says whether each new program is stopped before its first instruction, to hide features from it.
const StartsUnderPtrace = false

// ShownFeatures returns what a program sees of an entry of the real auxiliary vector. Here it sees all, since it can ask cpuid.
func ShownFeatures(_, value uint64) uint64 { return value }

// CPUInfo is /proc/cpuinfo. Its flags are x86-64-v2 and AVX, for which entrypoints look. They are fixed: a program that needs
// more asks the processor.
const CPUInfo = `processor	: 0
vendor_id	: zoobreak
cpu family	: 6
model		: 1
model name	: Simulated CPU
stepping	: 1
cpu MHz		: 2000.000
cache size	: 4096 KB
physical id	: 0
siblings	: 1
core id		: 0
cpu cores	: 1
flags		: fpu cx8 cmov mmx fxsr sse sse2 syscall lm pni ssse3 cx16 sse4_1 sse4_2 popcnt avx lahf_lm
bogomips	: 4000.00

`

// Processor returns the model and the features from the fields of the real /proc/cpuinfo.
func Processor(fields map[string]string) (model, features string) {
	return fields["model name"], fields["flags"]
}

var ownCalls = []string{
	0: "read", "write", "open", "close", "stat", "fstat", "lstat", "poll", "lseek", "mmap",
	10: "mprotect", "munmap", "brk", "rt_sigaction", "rt_sigprocmask", "rt_sigreturn", "ioctl", "pread64", "pwrite64", "readv",
	20: "writev", "access", "pipe", "select", "sched_yield", "mremap", "msync", "mincore", "madvise", "shmget",
	30: "shmat", "shmctl", "dup", "dup2", "pause", "nanosleep", "getitimer", "alarm", "setitimer", "getpid",
	40: "sendfile", "socket", "connect", "accept", "sendto", "recvfrom", "sendmsg", "recvmsg", "shutdown", "bind",
	50: "listen", "getsockname", "getpeername", "socketpair", "setsockopt", "getsockopt", "clone", "fork", "vfork", "execve",
	60: "exit", "wait4", "kill", "uname", "semget", "semop", "semctl", "shmdt", "msgget", "msgsnd",
	70: "msgrcv", "msgctl", "fcntl", "flock", "fsync", "fdatasync", "truncate", "ftruncate", "getdents", "getcwd",
	80: "chdir", "fchdir", "rename", "mkdir", "rmdir", "creat", "link", "unlink", "symlink", "readlink",
	90: "chmod", "fchmod", "chown", "fchown", "lchown", "umask", "gettimeofday", "getrlimit", "getrusage", "sysinfo",
	100: "times", "ptrace", "getuid", "syslog", "getgid", "setuid", "setgid", "geteuid", "getegid", "setpgid",
	110: "getppid", "getpgrp", "setsid", "setreuid", "setregid", "getgroups", "setgroups", "setresuid", "getresuid", "setresgid",
	120: "getresgid", "getpgid", "setfsuid", "setfsgid", "getsid", "capget", "capset", "rt_sigpending", "rt_sigtimedwait", "rt_sigqueueinfo",
	130: "rt_sigsuspend", "sigaltstack", "utime", "mknod", "uselib", "personality", "ustat", "statfs", "fstatfs", "sysfs",
	140: "getpriority", "setpriority", "sched_setparam", "sched_getparam", "sched_setscheduler", "sched_getscheduler", "sched_get_priority_max", "sched_get_priority_min", "sched_rr_get_interval", "mlock",
	150: "munlock", "mlockall", "munlockall", "vhangup", "modify_ldt", "pivot_root", "_sysctl", "prctl", "arch_prctl", "adjtimex",
	160: "setrlimit", "chroot", "sync", "acct", "settimeofday", "mount", "umount2", "swapon", "swapoff", "reboot",
	170: "sethostname", "setdomainname", "iopl", "ioperm", "create_module", "init_module", "delete_module", "get_kernel_syms", "query_module", "quotactl",
	180: "nfsservctl", "getpmsg", "putpmsg", "afs_syscall", "tuxcall", "security", "gettid", "readahead", "setxattr", "lsetxattr",
	190: "fsetxattr", "getxattr", "lgetxattr", "fgetxattr", "listxattr", "llistxattr", "flistxattr", "removexattr", "lremovexattr", "fremovexattr",
	200: "tkill", "time", "futex", "sched_setaffinity", "sched_getaffinity", "set_thread_area", "io_setup", "io_destroy", "io_getevents", "io_submit",
	210: "io_cancel", "get_thread_area", "lookup_dcookie", "epoll_create", "epoll_ctl_old", "epoll_wait_old", "remap_file_pages", "getdents64", "set_tid_address", "restart_syscall",
	220: "semtimedop", "fadvise64", "timer_create", "timer_settime", "timer_gettime", "timer_getoverrun", "timer_delete", "clock_settime", "clock_gettime", "clock_getres",
	230: "clock_nanosleep", "exit_group", "epoll_wait", "epoll_ctl", "tgkill", "utimes", "vserver", "mbind", "set_mempolicy", "get_mempolicy",
	240: "mq_open", "mq_unlink", "mq_timedsend", "mq_timedreceive", "mq_notify", "mq_getsetattr", "kexec_load", "waitid", "add_key", "request_key",
	250: "keyctl", "ioprio_set", "ioprio_get", "inotify_init", "inotify_add_watch", "inotify_rm_watch", "migrate_pages", "openat", "mkdirat", "mknodat",
	260: "fchownat", "futimesat", "newfstatat", "unlinkat", "renameat", "linkat", "symlinkat", "readlinkat", "fchmodat", "faccessat",
	270: "pselect6", "ppoll", "unshare", "set_robust_list", "get_robust_list", "splice", "tee", "sync_file_range", "vmsplice", "move_pages",
	280: "utimensat", "epoll_pwait", "signalfd", "timerfd_create", "eventfd", "fallocate", "timerfd_settime", "timerfd_gettime", "accept4", "signalfd4",
	290: "eventfd2", "epoll_create1", "dup3", "pipe2", "inotify_init1", "preadv", "pwritev", "rt_tgsigqueueinfo", "perf_event_open", "recvmmsg",
	300: "fanotify_init", "fanotify_mark", "prlimit64", "name_to_handle_at", "open_by_handle_at", "clock_adjtime", "syncfs", "sendmmsg", "setns", "getcpu",
	310: "process_vm_readv", "process_vm_writev", "kcmp", "finit_module", "sched_setattr", "sched_getattr", "renameat2", "seccomp", "getrandom", "memfd_create",
	320: "kexec_file_load", "bpf", "execveat", "userfaultfd", "membarrier", "mlock2", "copy_file_range", "preadv2", "pwritev2", "pkey_mprotect",
	330: "pkey_alloc", "pkey_free", "statx", "io_pgetevents", "rseq",
}
