// Programs whose output is the same on Linux and in the simulation. The argument names one.
#define _GNU_SOURCE
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#ifdef __aarch64__
#include "threads_arm64.h"
#else
#include "threads_amd64.h"
#endif

static pthread_t start(void *(*f)(void *)) {
	pthread_t t;
	pthread_create(&t, 0, f, 0);
	return t;
}

static long now(clockid_t clock) {
	struct timespec t;
	clock_gettime(clock, &t);
	return t.tv_sec * 1000000000 + t.tv_nsec;
}

static atomic_int ready;
static atomic_long laps;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static void *set_ready(void *unused) {
	usleep(20000);
	pthread_mutex_lock(&lock);
	ready = 1;
	pthread_mutex_unlock(&lock);
	return unused;
}

static void spin(void) {
	start(set_ready);
	while (!ready) {}
	puts("done");
}

static void spin_with_lock(void) {
	start(set_ready);
	for (int seen = 0; !seen; pthread_mutex_unlock(&lock)) {
		pthread_mutex_lock(&lock);
		seen = ready;
	}
	puts("done");
}

static void spin_with_delay(void) {
	start(set_ready);
	while (!ready)
		for (volatile int i = 0; i < 20; i++) {}
	puts("done");
}

static void *yield_until_ready(void *unused) {
	while (!ready) sched_yield();
	return unused;
}

static void work_beside_yields(void) {
	pthread_t poller = start(yield_until_ready);
	long began = now(CLOCK_MONOTONIC);
	for (int i = 0; i < 200; i++) usleep(1000);
	ready = 1;
	pthread_join(poller, 0);
	printf("%ld\n", (now(CLOCK_MONOTONIC) - began) / 100000000);
}

static void on_alarm(int signal) { ready = signal; }

static void spin_until_signal(void) {
	signal(SIGALRM, on_alarm);
	ualarm(20000, 0);
	while (!ready) {}
	puts("done");
}

static void spin_and_count(void) {
	start(set_ready);
	while (!ready) atomic_fetch_add(&laps, 1);
	printf("%ld %ld\n", laps, now(CLOCK_MONOTONIC));
}

// Each lap loads its counters, adds to them and stores them, without an atomic instruction.
static void spin_and_count_plainly(void) {
	static volatile long once, thrice;
	start(set_ready);
	while (!ready) once++, thrice += 3;
	printf("%ld %d\n", once, thrice == 3 * once);
}

static void calibrate(void) {
	for (long n = 1; n < 1 << 26; n *= 2) {
		long before = now(CLOCK_MONOTONIC);
		for (volatile long i = 0; i < n; i++) {}
		if (now(CLOCK_MONOTONIC) - before > 1500) {
			puts("done");
			return;
		}
	}
}

static void *work(void *unused) {
	while (now(CLOCK_THREAD_CPUTIME_ID) < 30000000) {}
	return unused;
}

static void processor_time(void) {
	usleep(100000);
	int slept = now(CLOCK_PROCESS_CPUTIME_ID) < 20000000;
	pthread_join(start(work), 0);
	clockid_t own;
	pthread_getcpuclockid(pthread_self(), &own);
	printf("%d %d %d\n", slept, now(CLOCK_PROCESS_CPUTIME_ID) >= 30000000, now(own) < 20000000);
}

static pthread_mutex_t *shared_mutex(int protocol, int robustness) {
	pthread_mutex_t *m = mmap(0, sizeof *m, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	pthread_mutexattr_t a;
	pthread_mutexattr_init(&a);
	pthread_mutexattr_setpshared(&a, PTHREAD_PROCESS_SHARED);
	pthread_mutexattr_setprotocol(&a, protocol);
	pthread_mutexattr_setrobust(&a, robustness);
	return pthread_mutex_init(m, &a) ? 0 : m;
}

static pthread_mutex_t *mutex;
static int sum;

static void *add(void *unused) {
	for (int i = 0; i < 10; i++) {
		pthread_mutex_lock(mutex);
		int before = sum;
		usleep(100);
		sum = before + 1;
		pthread_mutex_unlock(mutex);
	}
	return unused;
}

static void *hold(void *unused) {
	pthread_mutex_lock(mutex);
	ready = 1;
	usleep(100000);
	return unused;
}

static void await_ready(void) {
	while (!atomic_exchange(&ready, 0)) usleep(100);
}

static void inheriting_mutex(void) {
	mutex = shared_mutex(PTHREAD_PRIO_INHERIT, PTHREAD_MUTEX_STALLED);
	pthread_t adders[] = {start(add), start(add), start(add)};
	for (int i = 0; i < 3; i++) pthread_join(adders[i], 0);
	pthread_mutex_lock(mutex);
	if (!fork()) {
		long soon = now(CLOCK_REALTIME) + 10000000;
		_exit(pthread_mutex_timedlock(mutex, &(struct timespec){soon / 1000000000, soon % 1000000000}));
	}
	int status;
	wait(&status);
	printf("%d %d\n", sum, WEXITSTATUS(status) == ETIMEDOUT);
}

static void robust_mutex(void) {
	for (int protocol = PTHREAD_PRIO_NONE; protocol <= PTHREAD_PRIO_INHERIT; protocol++) {
		mutex = shared_mutex(protocol, PTHREAD_MUTEX_ROBUST);
		start(hold);
		await_ready();
		printf("%d", pthread_mutex_lock(mutex) == EOWNERDEAD);
		pthread_mutex_consistent(mutex);
		pthread_mutex_unlock(mutex);
		if (!fork()) {
			pthread_mutex_lock(mutex);
			raise(SIGSTOP);
			usleep(10000);
			raise(SIGKILL);
		}
		kill(waitpid(-1, 0, WUNTRACED), SIGCONT);
		printf("%d", pthread_mutex_lock(mutex) == EOWNERDEAD);
		wait(0);
	}
	puts("");
}

static siginfo_t infos[NSIG];
static int taken[NSIG];

static void note(int signal, siginfo_t *info, void *context) {
	(void)context;
	infos[signal] = *info, taken[signal]++;
}

static void catch(int signal, int flags) { sigaction(signal, &(struct sigaction){.sa_sigaction = note, .sa_flags = SA_SIGINFO | flags}, 0); }

static sigset_t mask(int how, int signal) {
	sigset_t set;
	sigemptyset(&set);
	sigaddset(&set, signal);
	pthread_sigmask(how, &set, 0);
	return set;
}

static void show(int signal, pid_t sender) {
	siginfo_t *i = &infos[signal];
	printf("%d:%d:%d ", i->si_code, i->si_pid == sender && i->si_uid == getuid(), i->si_code < 0 && i->si_code != SI_QUEUE ? 0 : i->si_status);
}

static void senders(void) {
	catch(SIGUSR1, 0);
	kill(getpid(), SIGUSR1), show(SIGUSR1, getpid());
	raise(SIGUSR1), show(SIGUSR1, getpid());
	sigqueue(getpid(), SIGUSR1, (union sigval){7}), show(SIGUSR1, getpid());
	mask(SIG_BLOCK, SIGUSR1), raise(SIGUSR1), mask(SIG_UNBLOCK, SIGUSR1), show(SIGUSR1, getpid());
	sigset_t set = mask(SIG_BLOCK, SIGUSR1);
	pid_t child = fork();
	if (!child) _exit(kill(getppid(), SIGUSR1));
	sigwaitinfo(&set, &infos[SIGUSR1]), show(SIGUSR1, child);
	puts(".");
}

static void *idle(void *unused) {
	mask(SIG_BLOCK, SIGCHLD);
	for (ready = 1;;) pause();
	return unused;
}

static void child_signals(void) {
	start(idle);
	await_ready();
	catch(SIGCHLD, SA_RESTART);
	pid_t child;
	posix_spawn(&child, "/bin/sh", 0, 0, (char *[]){"sh", "-c", "kill -STOP $$; exit 3", 0}, 0);
	while (!taken[SIGCHLD]) usleep(100);
	show(SIGCHLD, child);
	catch(SIGCHLD, SA_NOCLDSTOP | SA_NOCLDWAIT);
	kill(child, SIGCONT);
	while (taken[SIGCHLD] < 2) usleep(100);
	show(SIGCHLD, child);
	usleep(10000);
	printf("%d %d\n", taken[SIGCHLD], wait(0));
}

static void count_expiration(union sigval n) { laps += n.sival_int; }

static void timers(void) {
	timer_t t;
	sigset_t set = mask(SIG_BLOCK, SIGRTMIN);
	timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGRTMIN, .sigev_value = {9}}, &t);
	timer_settime(t, 0, &(struct itimerspec){{0, 10000000}, {0, 10000000}}, 0);
	usleep(55000);
	siginfo_t info;
	sigwaitinfo(&set, &info);
	printf("%d %d %d ", info.si_code == SI_TIMER, info.si_int, timer_getoverrun(t) >= 4);
	timer_delete(t);
	struct itimerspec left;
	printf("%d ", timer_gettime(t, &left));
	long at = now(CLOCK_REALTIME) + 10000000;
	for (int i = 1; i <= 3; i++) {
		timer_create(CLOCK_REALTIME, &(struct sigevent){.sigev_notify = SIGEV_THREAD, .sigev_notify_function = count_expiration, .sigev_value = {i}}, &t);
		timer_settime(t, TIMER_ABSTIME, &(struct itimerspec){{0, 0}, {at / 1000000000, at % 1000000000}}, 0);
	}
	while (laps < 6) usleep(1000);
	printf("%d\n", now(CLOCK_REALTIME) >= at);
}

int main(int argc, char **argv) {
#define PROGRAM(f) if (argc == 2 && !strcmp(argv[1], #f)) return f(), 0
	PROGRAM(spin);
	PROGRAM(spin_with_lock);
	PROGRAM(spin_with_delay);
	PROGRAM(work_beside_yields);
	PROGRAM(spin_until_signal);
	PROGRAM(spin_and_count);
	PROGRAM(spin_and_count_plainly);
	PROGRAM(count_in_memory);
	PROGRAM(calibrate);
	PROGRAM(processor_time);
	PROGRAM(inheriting_mutex);
	PROGRAM(robust_mutex);
	PROGRAM(senders);
	PROGRAM(child_signals);
	PROGRAM(timers);
	PROGRAM(processor);
	PROGRAM(unmovable);
	return 2;
}
