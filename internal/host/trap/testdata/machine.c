// Prints what the kernel and the processor would tell a program about the real user and the real core.
#include <cpuid.h>
#include <stdio.h>
#include <sys/auxv.h>
#include <sys/prctl.h>

int main(void) {
	unsigned a, b, c, d;
	__cpuid(1, a, b, c, d);
	register unsigned long core asm("r9") = 7;
	asm volatile("rdpid %0" : "+r"(core));
	printf("core %lu apic %u sse2 %d ", core, b >> 24, (d & bit_SSE2) != 0);
	printf("user %lu stack %lu ", getauxval(AT_EUID), getauxval(AT_MINSIGSTKSZ));
	printf("capabilities %d %d\n", prctl(PR_CAPBSET_READ, 21), prctl(PR_CAPBSET_READ, 41));
}
