// The programs of threads.c that need instructions of amd64.

// The registers repeat as in spin_and_count, but the loop reads its counter.
static void count_in_memory(void) {
	long n = 0;
	__asm__ volatile("1: addq $1, %0; cmpq $300000000, %0; jl 1b" : "+m"(n));
	printf("%ld\n", n);
}

static void processor(void) {
	unsigned long wide, before = __builtin_ia32_rdtsc();
	register unsigned long narrow __asm__("r9") = -1;
	unsigned char ok;
	usleep(1000);
	__asm__ volatile("rdrand %0; setc %1; rdrand %k2; nop" : "=&r"(wide), "=&q"(ok), "+r"(narrow));
	unsigned long low = narrow;
	while (__builtin_ia32_rdtsc() - before < 20000000) {}
	printf("%d %d %lx %lx %llu\n", ok, low >> 32 == 0, wide, low, __builtin_ia32_rdtsc());
}

static void unmovable(void) { __asm__ volatile("jmp 1f; rdtsc; 1: nop; nop; nop" ::: "rax", "rdx"); }
