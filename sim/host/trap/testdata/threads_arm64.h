// The programs of threads.c that need instructions of arm64.
#include <sys/auxv.h>

// The registers repeat as in spin_and_count, but the loop reads its counter.
static void count_in_memory(void) {
	long n = 0;
	__asm__ volatile("1: ldr x9, %0; add x9, x9, 3; str x9, %0; cmp x9, %1; mov x9, 0; b.lt 1b" : "+m"(n) : "r"(300000000l) : "x9", "cc");
	printf("%ld\n", n);
}

static unsigned long ticks(void) {
	unsigned long value;
	__asm__ volatile("mrs %0, cntvct_el0" : "=r"(value));
	return value;
}

// Many processors lack RNDR. The simulation has it everywhere, and shows it nowhere.
static void processor(void) {
	unsigned long wide = 0, ok = 1, frequency, before = ticks();
	register unsigned long in_x16 __asm__("x16") = 0, in_x30 __asm__("x30") = 0;
	usleep(1000);
	int simulated = getauxval(AT_MINSIGSTKSZ) == 12288, differ = 1;
	if (simulated || getauxval(AT_HWCAP2) & 1 << 16) {
		__asm__ volatile("cmp xzr, xzr; mrs %0, s3_3_c2_c4_0; cset %1, ne; mrs %2, s3_3_c2_c4_1; mrs %3, s3_3_c2_c4_0"
			: "=&r"(wide), "=&r"(ok), "=&r"(in_x16), "=&r"(in_x30) : : "cc");
		differ = in_x16 != in_x30 && in_x16 != wide && in_x30 != wide;
	}
	__asm__ volatile("mrs %0, cntfrq_el0" : "=r"(frequency));
	while (ticks() - before < frequency / 100) {}
	printf("%lu %d %lx %lu %lu\n", ok, differ, wide, frequency, ticks());
}

// It is neither in a function nor before a return, so it may be data.
__asm__(".pushsection .text.unlikely, \"ax\"; mrs x0, cntvct_el0; .fill 64, 4, 0; .popsection");

static void unmovable(void) {}
