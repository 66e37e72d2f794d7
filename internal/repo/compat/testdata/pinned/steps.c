// A program whose arguments are its steps, such as "need 1 sleep 300 serve 0". Each step has one argument.
// Scenario files make servers, clients, checks and jobs of it.
#include "linux.h"

enum { PORT = 7000, ZOOKEEPER_PORT = 2181, OPEN_OR_CREATE = 0102, APPEND = 02000, LOCK_EX = 2 };

struct address { short family; unsigned char port[2], host[4]; long padding; };

static char in[1 << 16];
static long journal = -1, held = -1;

static int equal(const char *a, const char *b) {
	while (*a && *a == *b) a++, b++;
	return *a == *b;
}

static long number(const char *word) {
	long n = 0;
	while (*word) n = 10 * n + *word++ - '0';
	return n;
}

static void fail(const char *message) {
	put("error: "), put(message), send_line(2);
	SYS(exit_group, 1);
}

// dial connects to the server with a number, or with 0 to its own host.
static long dial(int server, int port) {
	struct address to = {2, {port >> 8, port & 255}, {server ? 10 : 127, 0, 0, server ? server : 1}};
	long fd = SYS(socket, 2, 1);
	if (SYS(connect, fd, &to, sizeof to) == 0) return fd;
	SYS(close, fd);
	return -1;
}

static int answers(int server) {
	long fd = dial(server, PORT);
	int ok = fd >= 0 && SYS(write, fd, "GET /\n", 6) > 0 && SYS(read, fd, in, sizeof in) > 0;
	SYS(close, fd);
	return ok;
}

static void need(int server) {
	if (!answers(server)) fail("cannot connect");
}

static int readable(int fd, int ms) {
	struct { int fd; short events, ready; } polled = {fd, 1};
	return SYS(poll, &polled, 1, ms) > 0;
}

// serve answers HTTP requests, and appends to the journal without a sync. Unless upstream is 0, it exits when that server is away.
static void serve(int upstream) {
	struct address any = {2, {PORT >> 8, PORT & 255}};
	int listener = SYS(socket, 2, 1), on = 1;
	SYS(setsockopt, listener, 1, 2, &on, sizeof on);
	if (SYS(bind, listener, &any, sizeof any) || SYS(listen, listener, 16)) fail("cannot listen");
	for (;;) {
		if (journal >= 0) put("an entry"), send_line(journal);
		if (upstream) need(upstream);
		if (!readable(listener, 1500)) continue;
		long fd = SYS(accept, listener);
		if (readable(fd, 500) && SYS(read, fd, in, sizeof in) > 0) put("HTTP/1.0 200 OK\r\n\r"), send_line(fd);
		SYS(close, fd);
	}
}

// stall listens for some time, and answers nobody.
static void stall(long ms) {
	struct address any = {2, {PORT >> 8, PORT & 255}};
	int listener = SYS(socket, 2, 1), on = 1;
	SYS(setsockopt, listener, 1, 2, &on, sizeof on);
	SYS(bind, listener, &any, sizeof any), SYS(listen, listener, 16), sleep_ms(ms), SYS(close, listener);
}

static int exists(const char *path) { return SYS(access, path, 0) == 0; }

// create opens a file whose name is durable.
static long create(const char *path, int flags) {
	long fd = SYS(open, path, OPEN_OR_CREATE | flags, 0644);
	SYS(fsync, fd);
	return fd;
}

static void open_journal(const char *path) {
	journal = create(path, APPEND);
	long n = SYS(read, journal, in, sizeof in);
	if (n > 0 && in[n - 1] == 0) fail("the journal is corrupt");
}

static void write_pid_file(const char *path) {
	int existed = exists(path), fd = create(path, 0);
	if (existed && (SYS(read, fd, in, 1) < 1 || in[0] == 0)) put(path), put(": "), fail("the file is empty");
	SYS(pwrite64, fd, "1\n", 2, 0);
}

// earlier_starts counts its calls on this host's disk.
static long earlier_starts(void) {
	long fd = create("/simdisk/starts", APPEND), n = SYS(read, fd, in, sizeof in);
	SYS(write, fd, "x", 1), SYS(fsync, fd);
	return n;
}

// call sends a packet of ZooKeeper's protocol, and reports whether a reply came.
static int call(const char *packet) {
	if (SYS(write, held, packet, 4 + packet[3]) < 0) return 0;
	for (long length = 0; length < 4 || length < 4 + in[3];) {
		long n = readable(held, 2000) ? SYS(read, held, in + length, sizeof in - length) : 0;
		if (n <= 0) return 0;
		length += n;
	}
	return 1;
}

static const char handshake[48] = {[3] = 44, [18] = 4000 >> 8, [19] = (char)(4000 & 255), [31] = 16};
static const char create_ephemeral[] = "\0\0\0\x35" "\0\0\0\1" "\0\0\0\1" "\0\0\0\6/owner" "\0\0\0\0"
	"\0\0\0\1" "\0\0\0\x1f" "\0\0\0\5world" "\0\0\0\6anyone" "\0\0\0\1";
static const char ping[] = "\0\0\0\x08" "\xff\xff\xff\xfe" "\0\0\0\x0b";
static const char close_session[] = "\0\0\0\x08" "\0\0\0\2" "\xff\xff\xff\xf5";

// own returns when a new session has created the ephemeral znode /owner.
static void own(int server) {
	for (;; SYS(close, held), sleep_ms(700)) {
		held = dial(server, ZOOKEEPER_PORT);
		if (!call(handshake)) continue;
		for (; call(create_ephemeral); sleep_ms(700)) {
			if (in[19] == 0) return;
		}
	}
}

// keep pings once a second, and does not notice that the session is lost.
static void keep(int seconds) {
	while (seconds--) call(ping), sleep_ms(1000);
}

int main(int argc, char **argv) {
	long ignore[4] = {1};
	SYS(rt_sigaction, 13, ignore, 0, 8);
	for (int i = 1; i + 1 < argc; i += 2) {
		char *step = argv[i], *text = argv[i + 1];
		long n = *text >= '0' && *text <= '9' ? number(text) : 0;
		if (equal(step, "exit")) return n;
		else if (equal(step, "sleep")) sleep_ms(n);
		else if (equal(step, "repeat")) sleep_ms(n), i = -1;
		else if (equal(step, "if-restarted")) i += earlier_starts() ? 0 : 2 * n; // guards the next n steps
		else if (equal(step, "if-exists")) i += exists(text) ? 0 : 2;
		else if (equal(step, "fail")) fail(text);
		else if (equal(step, "declare")) put("zoobreak: "), put(text), send_line(1);
		else if (equal(step, "try")) answers(n);
		else if (equal(step, "need")) need(n);
		else if (equal(step, "serve")) serve(n);
		else if (equal(step, "stall")) stall(n);
		else if (equal(step, "create")) create(text, 0);
		else if (equal(step, "journal")) open_journal(text);
		else if (equal(step, "pid-file")) write_pid_file(text);
		else if (equal(step, "lock")) held = create(text, 0), SYS(flock, held, LOCK_EX);
		else if (equal(step, "unlock")) SYS(close, held);
		else if (equal(step, "own")) own(n);
		else if (equal(step, "keep")) keep(n);
		else if (equal(step, "disown")) call(close_session), SYS(close, held);
		else fail("unknown step");
	}
	return 0;
}
