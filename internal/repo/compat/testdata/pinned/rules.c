// Shows the behaviors of engine rules that the other programs do not meet. Each argument is a step, or else a line to print.
// It prints nothing that depends on the real machine, even where an old engine lets that through.
#include "linux.h"

static long words[64], other[64];
static char text[4096], **environment;

static int begins(const char *word, const char *prefix) {
	while (*prefix && *word == *prefix) word++, prefix++;
	return !*prefix;
}

static void show(const char *what, long value) { put(what), put(" = "), put_number(value), send_line(1); }

static void variables(void) {
	for (char **v = environment; *v; v++) {
		if (begins(*v, "GODEBUG=") || begins(*v, "ANTITHESIS_")) put(*v), send_line(1);
	}
}

static void show_clock(void) { SYS(clock_gettime, 1, words), show("nanoseconds", words[1]); }

static void clocks(void) {
	show_clock();
	for (int i = 0; i < 10; i++) READ_COUNTER();
	show_clock();
}

// loading stays busy for longer than the first rests of a host, and opens a new file halfway.
static void loading(void) {
	for (int i = 0; i < 12000; i++) {
		SYS(close, 99);
		if (i == 6000) SYS(open, "store", 0);
	}
	show_clock();
}

static void files(void) {
	SYS(stat, "/tmp", words), SYS(stat, "/run", other);
	show("/run is as old as /tmp", words[11] == other[11]);
	SYS(stat, "linux.h", words), SYS(stat, "rules", other);
	show("two files are equally old", words[11] == other[11] && words[12] == other[12]);
}

static void memory(void) {
	show("mincore", SYS(mincore, SYS(mmap, 0, 4096, 3, 0x22, -1, 0), 4096, text)), show("resident", text[0] & 1);
	long *shared = (long *)SYS(mmap, 0, 4096, 3, 0x21, -1, 0), *head = shared, *entry = shared + 3;
	if (SYS(fork, 0) == 0) {
		head[0] = (long)entry, head[1] = sizeof *entry, entry[0] = (long)head, entry[1] = SYS(gettid, 0);
		SYS(set_robust_list, head, 3 * sizeof *head), SYS(exit, 0);
	}
	SYS(wait4, -1), show("the owner died", entry[1] >> 30);
}

static void identity(void) {
	SYS(uname, text), put(text + 65), send_line(1);
	show("setgroups", SYS(setgroups, 0)), show("is process 1", SYS(getpid, 0) == 1), show("parent", SYS(getppid, 0));
}

// names counts the files that have survived. It then makes more, and syncs only an overwrite of another file.
static void names(void) {
	char name[] = "/simdisk/A";
	long fd = SYS(open, "/simdisk/synced", 0102, 0644), log = SYS(open, "/simdisk/log", 02102, 0644), zeros = 0;
	for (long n; (n = SYS(read, log, text, sizeof text)) > 0;) {
		while (n--) zeros += text[n] == 0;
	}
	while (SYS(access, name, 0) == 0) name[9]++;
	show("files", name[9] - 'A'), show("zeros", zeros), show("size", SYS(lseek, log, 0, 2));
	SYS(write, fd, "x", 1), SYS(fsync, fd);
	for (int i = 0; i < 1500; i++) text[i] = 'x';
	for (; name[9] < 'z'; name[9]++, sleep_ms(400)) {
		SYS(close, SYS(open, name, 0102, 0644)), SYS(pwrite64, fd, "y", 1, 0), SYS(fdatasync, fd);
		SYS(write, log, text, 1500);
	}
}

static struct { short family; unsigned char port[2], host[4]; long padding; } server = {2, {7000 >> 8, 7000 & 255}, {10, 0, 0, 1}};

// ask asks a name server for the service "job".
static void ask(const char *address) {
	static const char query[] = "\0\1\1\0\0\1\0\0\0\0\0\0\3job\0\0\1\0\1";
	__typeof__(server) to = {2, {0, 53}};
	unsigned char *part = to.host;
	for (const char *c = address; *c != '\n'; c++) {
		if (*c == '.') part++;
		else *part = 10 * *part + *c - '0';
	}
	long fd = SYS(socket, 2, 2);
	SYS(sendto, fd, query, sizeof query - 1, 0, &to, sizeof to), show("answer", SYS(read, fd, text, sizeof text));
}

static void resolve(void) { SYS(read, SYS(open, "/etc/resolv.conf", 0), text, sizeof text), ask(text + sizeof "nameserver"); }

static void ask_docker(void) { ask("127.0.0.11\n"); }

static void groups(void) { show("setgroups", SYS(setgroups, -1)); }

static void dial(void) { SYS(connect, SYS(socket, 2, 1), &server, sizeof server); }

static void leak(void) {
	for (int i = 0; i < 100; i++) dial(), sleep_ms(100);
}

static void crash_child(void) {
	if (SYS(fork, 0) == 0) *(volatile int *)0 = 0;
	SYS(wait4, -1);
}

static void assert_badly(void) {
	put("{\"antithesis_assert\": {\"condition\": "), put("?}}"), send_line(SYS(open, "/dev/antithesis/sdk.jsonl", 02101, 0644));
}

static void try_io_uring(void) { SYS(epoll_create1, 0), SYS(io_uring_setup, 1, words); }

static void survive_refusal(void) {
	SYS(memfd_create, "memory", 0);
	for (int i = 0; i < 40; i++) show("turn", i), sleep_ms(200);
}

static void idle(void) { sleep_ms(9000000); }

static void fail(void) { SYS(exit_group, 1); }

static void catch_abort(void) {
	enum { ABORT = 6, HAS_RESTORER = 0x4000000 };
	long action[4] = {(long)fail, HAS_RESTORER, (long)fail};
	SYS(rt_sigaction, ABORT, action, 0, 8);
}

static void auxiliary_vector(void) {
	enum { GET_AUXV = 0x41555856 };
	show("prctl has the vector", SYS(prctl, GET_AUXV, words, sizeof words) > 0);
	show("/proc has the vector", SYS(open, "/proc/self/auxv") >= 0);
}

#define STEP(name) {#name, name}

static const struct { const char *name; void (*take)(void); } steps[] = {
	STEP(variables), STEP(clocks), STEP(loading), STEP(files), STEP(memory), STEP(identity), STEP(names), STEP(resolve), STEP(dial),
	STEP(leak), STEP(crash_child), STEP(assert_badly), STEP(try_io_uring), STEP(survive_refusal), STEP(idle), STEP(fail),
	STEP(ask_docker), STEP(groups), STEP(catch_abort), STEP(auxiliary_vector), {0},
};

int main(int argc, char **argv) {
	environment = argv + argc + 1;
	while (*++argv) {
		int i = 0;
		while (steps[i].name && !begins(*argv, steps[i].name)) i++;
		if (steps[i].name) steps[i].take();
		else put(*argv), send_line(1);
	}
	return 0;
}
