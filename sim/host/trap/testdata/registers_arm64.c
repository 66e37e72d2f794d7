// Makes each kind of call for which the simulator leads a thread through code of its own, and prints the registers that changed.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

// The general registers, the flags, and the vectors.
struct state {
	long x[31], flags, v[64];
};

#define PAIRS(op) \
	op " x1, x2, [x0, 8];" op " x3, x4, [x0, 24];" op " x5, x6, [x0, 40];" op " x7, x8, [x0, 56];" op " x9, x10, [x0, 72];" \
	op " x11, x12, [x0, 88];" op " x13, x14, [x0, 104];" op " x15, x16, [x0, 120];" op " x17, x18, [x0, 136];" \
	op " x19, x20, [x0, 152];" op " x21, x22, [x0, 168];" op " x23, x24, [x0, 184];" op " x25, x26, [x0, 200];" \
	op " x27, x28, [x0, 216];" op " x29, x30, [x0, 232];"
#define VECTORS(op) \
	"add x1, x0, 256;" op " {v0.2d-v3.2d}, [x1], 64;" op " {v4.2d-v7.2d}, [x1], 64;" op " {v8.2d-v11.2d}, [x1], 64;" \
	op " {v12.2d-v15.2d}, [x1], 64;" op " {v16.2d-v19.2d}, [x1], 64;" op " {v20.2d-v23.2d}, [x1], 64;" \
	op " {v24.2d-v27.2d}, [x1], 64;" op " {v28.2d-v31.2d}, [x1], 64;"
#define STORE PAIRS("stp") "mrs x1, nzcv; str x1, [x0, 248];" VECTORS("st1")
#define LOAD VECTORS("ld1") "ldr x1, [x0, 248]; msr nzcv, x1;" PAIRS("ldp")

// Each loads a state, runs its instructions, and stores the state again. The caller's own is on the stack meanwhile.
#define WITH_STATE(name, instructions) \
	void name(struct state *); \
	__asm__(".text; .global " #name "; " #name ": sub sp, sp, 784; str x0, [sp, 768]; mov x0, sp;" STORE \
		"ldr x0, [sp, 768];" LOAD "ldr x0, [x0];" instructions "; str x0, [sp, 776]; ldr x0, [sp, 768];" STORE \
		"ldr x1, [sp, 776]; str x1, [x0]; mov x0, sp;" LOAD "add sp, sp, 784; ret")

WITH_STATE(call, "svc 0");
WITH_STATE(spin, "1: ldr x0, [x1]; cbz x0, 1b");
WITH_STATE(count, "mrs x0, cntvct_el0");

static long check(const char *name, void (*run)(struct state *), long number, const long args[6]) {
	struct state before, after;
	long *words = (long *)&before, *changed = (long *)&after;
	for (unsigned i = 0; i < sizeof before / 8; i++) words[i] = 0x0101010101010101 * (i + 1);
	memcpy(before.x, args, 6 * 8);
	before.x[8] = number, before.flags = 0xa0000000;
	after = before;
	run(&after);
	for (unsigned i = 1; i < sizeof before / 8; i++)
		if (words[i] != changed[i]) printf("%s has changed word %u\n", name, i);
	return after.x[0];
}

#define CALL(name, ...) check(#name, call, SYS_##name, (long[6]){__VA_ARGS__})

static volatile long ready;

static void *sleep_and_release(void *unused) {
	CALL(nanosleep, (long)&(struct timespec){2, 0}, 0); // past the snapshot
	ready = 1;
	return unused;
}

int main(void) {
	setbuf(stdout, NULL);
	char *segment = (char *)CALL(shmat, shmget(IPC_PRIVATE, 4096, 0600), 0, 0);
	printf("%d %ld ", ++*segment, CALL(shmdt, (long)segment));

	int fd = open("/tmp/file", O_RDWR | O_CREAT, 0700);
	if (write(fd, "\177ELF", 4) != 4) return 1;
	printf("%c ", ((char *)CALL(mmap, 0, 4096, PROT_READ, MAP_SHARED, fd, 0))[1]);
	close(fd);
	char *none[] = {NULL};
	printf("%d ", CALL(execve, (long)"/tmp/file", (long)none, (long)none) == -ENOEXEC);

	sigset_t set;
	sigfillset(&set);
	sigprocmask(SIG_BLOCK, &set, NULL);
	printf("%ld ", CALL(tkill, gettid(), SIGUSR1));
	if (CALL(clone, SIGCHLD) == 0) _exit(0);
	wait(NULL);

	printf("%d ", check("mrs", count, 0, (long[6]){0}) > 0);
	pthread_t other;
	pthread_create(&other, NULL, sleep_and_release, NULL);
	printf("%ld\n", check("spin", spin, 0, (long[6]){0, (long)&ready}));
}
