// A client of ZooKeeper that ends badly. Its first argument says when: at SIGTERM, or when it has lost its connection.
// It then prints the other arguments but the last, which is "abort", "hang" or an exit code.
#define start start_steps
#include "steps.c"
#undef start

static char **last_words;

static void end(void) {
	enum { ABORT = 6 };
	for (; last_words[1]; last_words++) put(*last_words), send_line(2);
	if (equal(*last_words, "abort")) SYS(kill, SYS(getpid, 0), ABORT);
	if (equal(*last_words, "hang")) sleep_ms(9000000);
	SYS(exit_group, number(*last_words));
}

void start(long *stack) {
	char **argv = (char **)(stack + 1);
	enum { PIPE = 13, TERMINATE = 15, HAS_RESTORER = 0x4000000 };
	long ignore[4] = {1}, handle[4] = {(long)end, HAS_RESTORER, (long)end};
	int at_sigterm = equal(argv[1], "sigterm");
	last_words = argv + 2;
	SYS(rt_sigaction, PIPE, ignore, 0, 8);
	if (at_sigterm) SYS(rt_sigaction, TERMINATE, handle, 0, 8);
	own(1);
	while (call(create_ephemeral) || at_sigterm) sleep_ms(1000);
	end();
}
