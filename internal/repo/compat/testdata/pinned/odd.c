// "odd spin" polls without ever waiting.
// "odd register" serves registers on port 7000. Every second swap takes effect, but its reply has only an error.
#define start start_steps
#include "steps.c"
#undef start

static void spin(void) {
	for (long turn = 0;; turn++) {
		SYS(sched_yield, 0);
		if (turn % 2000 == 0) put("turn "), put_number(turn), send_line(1);
	}
}

// answer serves GET /KEY, PUT /KEY/VALUE and POST /KEY/OLD/NEW. The last letter of a key selects its register.
static void answer(void) {
	static long registers[128], swaps;
	long operands[2] = {0}, count = 0;
	char *at = in;
	while (*at++ != '/') {}
	while (*at != '/' && *at != ' ') at++;
	long *value = &registers[at[-1] & 127];
	for (; *at == '/'; count++) {
		for (at++; *at >= '0' && *at <= '9'; at++) operands[count] = 10 * operands[count] + *at - '0';
	}
	put("HTTP/1.0 200 OK\r\n\r\n");
	if (count == 0) *value ? put_number(*value - 1) : put("null");
	else if (count == 1) *value = operands[0] + 1;
	else if (*value != operands[0] + 1) put("{\"swapped\": false}");
	else *value = operands[1] + 1, put(swaps++ % 2 ? "{\"error\": \"overloaded\"}" : "{\"swapped\": true}");
}

static void serve_registers(void) {
	struct address any = {2, {PORT >> 8, PORT & 255}};
	int listener = SYS(socket, 2, 1), on = 1;
	SYS(setsockopt, listener, 1, 2, &on, sizeof on);
	if (SYS(bind, listener, &any, sizeof any) || SYS(listen, listener, 16)) fail("cannot listen");
	for (;;) {
		long fd = SYS(accept, listener);
		if (readable(fd, 500) && SYS(read, fd, in, sizeof in) > 0) answer(), send_line(fd);
		SYS(close, fd);
	}
}

void start(long *stack) {
	char **argv = (char **)(stack + 1);
	enum { PIPE = 13 };
	long ignore[4] = {1};
	SYS(rt_sigaction, PIPE, ignore, 0, 8);
	if (equal(argv[1], "register")) serve_registers();
	own(1);
	spin();
}
