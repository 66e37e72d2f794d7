// Prints what the kernel and the processor would tell a program about the real user and the real core.
#include <stdio.h>
#include <sys/auxv.h>
#include <sys/prctl.h>

#ifdef __aarch64__
#include <unistd.h>

static void print_processor(void) {
	const unsigned long hidden = HWCAP_CPUID | HWCAP_EVTSTRM | HWCAP_SVE | HWCAP_PACA | HWCAP_PACG;
	register unsigned long signing asm("x17") = 0x400000, modifier asm("x16") = 1;
	asm volatile("hint 8" : "+r"(signing) : "r"(modifier)); // PACIA1716
	unsigned long pointer = signing;
	printf("simd %d hidden %lx %lx signed %lx ", (getauxval(AT_HWCAP) & HWCAP_ASIMD) != 0, getauxval(AT_HWCAP) & hidden, getauxval(AT_HWCAP2), pointer);
	printf("loader %ld ", sysconf(_SC_MINSIGSTKSZ));
}
#else
#include <cpuid.h>

static void print_processor(void) {
	unsigned a, b, c, d;
	__cpuid(1, a, b, c, d);
	register unsigned long core asm("r9") = 7;
	asm volatile("rdpid %0" : "+r"(core));
	printf("core %lu apic %u sse2 %d ", core, b >> 24, (d & bit_SSE2) != 0);
}
#endif

int main(void) {
	print_processor();
	printf("user %lu stack %lu ", getauxval(AT_EUID), getauxval(AT_MINSIGSTKSZ));
	printf("capabilities %d %d\n", prctl(PR_CAPBSET_READ, 21), prctl(PR_CAPBSET_READ, 41));
}
