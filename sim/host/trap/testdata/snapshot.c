// A program with the state that fork does not copy. It sets all of it up, sleeps past the snapshot, prints it, and changes it.
#define _GNU_SOURCE
#include <fcntl.h>
#include <fenv.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/shm.h>
#include <sys/wait.h>
#include <unistd.h>

enum { page = 4096, both = PROT_READ | PROT_WRITE };
static __thread int own;

static void block(int signal) {
	sigset_t set;
	sigemptyset(&set);
	sigaddset(&set, signal);
	pthread_sigmask(SIG_BLOCK, &set, NULL);
}

// take returns the value that was queued with a pending signal.
static int take(int signal) {
	sigset_t set;
	siginfo_t info;
	sigemptyset(&set);
	sigaddset(&set, signal);
	return sigtimedwait(&set, &info, &(struct timespec){0}) == signal ? info.si_value.sival_int : -1;
}

static void *thread(void *unused) {
	static char room[1 << 16];
	stack_t stack = {.ss_sp = room, .ss_size = sizeof room};
	own = 7;
	fesetround(FE_UPWARD);
	sigaltstack(&stack, NULL);
	block(SIGUSR2);
	pthread_sigqueue(pthread_self(), SIGUSR2, (union sigval){.sival_int = 22});
	sleep(2);
	sigaltstack(NULL, &stack);
	volatile double one = 1, tiny = 1e-30;
	printf("thread %d %d %d %d\n", own, one + tiny > one, stack.ss_sp == room, take(SIGUSR2));
	return unused;
}

static char *map(const char *name, int flags) {
	int fd = name ? open(name, O_RDWR | O_CREAT, 0600) : -1;
	if (name && ftruncate(fd, 2 * page) != 0) exit(1);
	char *memory = mmap(NULL, 2 * page, both, name ? flags : flags | MAP_ANONYMOUS, fd, 0);
	memory[0] = 1;
	return memory;
}

// With one argument it truncates a file at the end. With two it is in vfork at the snapshot.
int main(int count, char **arguments) {
	if (count > 2) {
		if (vfork() == 0) _exit(sleep(2));
		wait(NULL);
	}
	char *shared[] = {map(NULL, MAP_SHARED), map("/tmp/shared", MAP_SHARED), shmat(shmget(IPC_PRIVATE, 2 * page, 0600), NULL, 0)};
	char *private = map("/tmp/private", MAP_PRIVATE), *wiped = map(NULL, MAP_PRIVATE), *hidden = map(NULL, MAP_PRIVATE), stored = 0;
	shared[2][0] = 1;
	if (read(open("/tmp/shared", O_RDONLY), &stored, 1) != 1) return 1;
	char *sparse = mmap(NULL, 1000 * page, both, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (fork() == 0) {
		for (int i = 0; i < 1000; i += 111) sparse[i * page] = 1; // the parent's page table lacks these
		sleep(3);
		for (int i = 0; i < 3; i++) shared[i][0]++, shared[i][page]++;
		return 0;
	}
	madvise(wiped, page, MADV_WIPEONFORK);
	madvise(hidden, page, MADV_DONTFORK);
	block(SIGUSR1);
	sigqueue(getpid(), SIGUSR1, (union sigval){.sival_int = 11});
	pthread_t other;
	pthread_create(&other, NULL, thread, NULL);
	pthread_join(other, NULL);
	wait(NULL);

	for (int i = 0; i < 1000; i++)
		if (sparse[i * page]++ != (i % 111 == 0)) return 1;
	for (int i = 0; i < 3; i++) printf("shared %d %d\n", shared[i][0], shared[i][page]);
	printf("private %d %d %d %d, signal %d\n", stored, private[0]++, wiped[0], hidden[0], take(SIGUSR1));
	int status;
	if (fork() == 0) _exit(wiped[0]);
	wait(&status);
	unsigned random;
	getrandom(&random, sizeof random, 0);
	printf("wiped %d\nrandom %u\n", status, random);
	return count > 1 && truncate("/tmp/private", 0) != 0;
}
