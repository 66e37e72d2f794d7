// The part of linux.h for arm64. The calls that only amd64 has are made as a C library would make them.
#define READ_COUNTER() __asm__ volatile("mrs x0, cntvct_el0" ::: "x0")
#define ENTRY "mov x0, sp\n bl start"

enum { __NR_access = 1000, __NR_chown, __NR_creat, __NR_fork, __NR_mkdir, __NR_mknod, __NR_open, __NR_poll, __NR_readlink, __NR_rename, __NR_stat, __NR_utime };

static long svc(long number, long a, long b, long c, long d, long e, long f) {
	register long x8 __asm__("x8") = number, x0 __asm__("x0") = a, x1 __asm__("x1") = b, x2 __asm__("x2") = c;
	register long x3 __asm__("x3") = d, x4 __asm__("x4") = e, x5 __asm__("x5") = f;
	__asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1), "r"(x2), "r"(x3), "r"(x4), "r"(x5) : "memory");
	return x0;
}

static long sys6(long number, long a, long b, long c, long d, long e, long f) {
	const long here = -100, child_signal = 17, create_empty = 01101;
	long timeout[2] = {c / 1000, c % 1000 * 1000000};
	switch (number) {
	case __NR_access: return svc(__NR_faccessat, here, a, b, 0, 0, 0);
	case __NR_chown: return svc(__NR_fchownat, here, a, b, c, 0, 0);
	case __NR_creat: return svc(__NR_openat, here, a, create_empty, b, 0, 0);
	case __NR_fork: return svc(__NR_clone, child_signal, 0, 0, 0, 0, 0);
	case __NR_mkdir: return svc(__NR_mkdirat, here, a, b, 0, 0, 0);
	case __NR_mknod: return svc(__NR_mknodat, here, a, b, c, 0, 0);
	case __NR_open: return svc(__NR_openat, here, a, b, c, 0, 0);
	case __NR_poll: return svc(__NR_ppoll, a, b, c < 0 ? 0 : (long)timeout, 0, 0, 0);
	case __NR_readlink: return svc(__NR_readlinkat, here, a, b, c, 0, 0);
	case __NR_rename: return svc(__NR_renameat, here, a, here, b, 0, 0);
	case __NR_stat: return svc(__NR_newfstatat, here, a, b, 0, 0, 0);
	case __NR_utime: return svc(__NR_utimensat, here, a, 0, 0, 0, 0); // no program gives times
	}
	return svc(number, a, b, c, d, e, f);
}
