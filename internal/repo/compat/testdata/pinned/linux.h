// The pinned programs use no C library, so their system calls, and with them their digests, are the same with every compiler.
#include <asm/unistd.h>

#ifdef __aarch64__
#include "arm64.h"
#else
#define READ_COUNTER() __asm__ volatile("rdtsc\n shl $32, %%rdx\n or %%rdx, %%rax" ::: "rax", "rdx")
#define ENTRY "mov %rsp, %rdi\n and $-16, %rsp\n call start"

static long sys6(long number, long a, long b, long c, long d, long e, long f) {
	register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
	__asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9) : "rcx", "r11", "memory");
	return number;
}
#endif

#define PADDED(number, a, b, c, d, e, f, ...) sys6(number, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))
#define SYS(name, ...) PADDED(__NR_##name, __VA_ARGS__, 0, 0, 0, 0, 0, 0)

static char out[1 << 16];
static int out_length;

static void put(const char *text) {
	while (*text) out[out_length++] = *text++;
}

static void put_number(long n) {
	if (n < 0) put("-"), n = -n;
	if (n > 9) put_number(n / 10);
	out[out_length++] = '0' + n % 10;
}

// send_line ends the line that put has begun, and writes it.
static long send_line(int fd) {
	put("\n");
	long written = SYS(write, fd, out, out_length);
	out_length = 0;
	return written;
}

static void sleep_ms(long ms) {
	long span[2] = {ms / 1000, ms % 1000 * 1000000};
	SYS(nanosleep, span);
}

int main(int argc, char **argv);

void start(long *stack) { SYS(exit_group, main(stack[0], (char **)(stack + 1))); }

__asm__(".globl _start\n_start: " ENTRY);
