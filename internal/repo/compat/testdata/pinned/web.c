// A list of values behind HTTP and Redis's protocol, for built-in calls. It syncs only each fourth write.
// "web STATUS FILE" serves on port 7000, and answers a POST with that status. With 500 it stores nothing.
// With "mixed" it answers the first write with 201, and later ones with 202.
// "web call METHOD VALUE" makes one request to server 1, prints the body, and ignores the status.
#include "linux.h"

static struct { short family; unsigned char port[2], host[4]; long padding; } address = {2, {7000 >> 8, 7000 & 255}};

static char in[1 << 16];
static long values[1 << 12], count, file;

// add stores the number that ends the line at end.
static void add(char *end) {
	long value = 0;
	for (long unit = 1; *--end >= '0' && *end <= '9'; unit *= 10) value += unit * (*end - '0');
	values[count++] = value;
	SYS(write, file, &value, sizeof value);
	if (count % 4 == 0) SYS(fdatasync, file);
}

// answer reports whether the connection stays open.
static int answer(int fd, const char *status) {
	long n = SYS(read, fd, in, sizeof in);
	if (n <= 0) return 0;
	if (in[0] == '*' && in[1] == '3') { // SADD
		add(in + n - 2), put(":1\r");
	} else if (in[0] == '*') { // SMEMBERS
		put("*"), put_number(count), put("\r");
		for (long i = 0; i < count; i++) put("\n:"), put_number(values[i]), put("\r");
	} else if (in[0] == 'P') { // POST /VALUE
		char *end = in + 6;
		while (*end != ' ') end++;
		if (*status != '5') add(end);
		if (*status == 'm') status = count == 1 ? "201" : "202";
		put("HTTP/1.1 "), put(status), put(" Status\r\nConnection: close\r\nContent-Length: 0\r\n\r");
	} else {
		put("HTTP/1.0 200 OK\r\n\r");
		for (long i = 0; i < count; i++) put("\n"), put_number(values[i]);
	}
	send_line(fd);
	return in[0] == '*';
}

static int serve(const char *status, const char *path) {
	file = SYS(open, path, 02102, 0644), SYS(fsync, file);
	count = SYS(read, file, values, sizeof values) / sizeof *values;
	while (count > 0 && values[count - 1] == 0) count--;
	SYS(ftruncate, file, count * sizeof *values);
	static struct { int fd; short events, ready; } polled[512];
	int open = 1, on = 1;
	polled[0].fd = SYS(socket, 2, 1), polled[0].events = 1;
	SYS(setsockopt, polled[0].fd, 1, 2, &on, sizeof on);
	if (SYS(bind, polled[0].fd, &address, sizeof address) || SYS(listen, polled[0].fd, 16)) return 1;
	for (;;) {
		SYS(poll, polled, open, -1);
		for (int i = open - 1; i > 0; i--) {
			if (polled[i].ready && !answer(polled[i].fd, status)) SYS(close, polled[i].fd), polled[i] = polled[--open];
		}
		if (polled[0].ready) polled[open].fd = SYS(accept, polled[0].fd), polled[open++].events = 1;
	}
}

static int call(const char *method, const char *value) {
	long fd = SYS(socket, 2, 1), length = 0, body = 4;
	address.host[0] = 10, address.host[3] = 1;
	if (SYS(connect, fd, &address, sizeof address)) return 1;
	put(method), put(" /"), put(value), put(" HTTP/1.1\r\nHost: web\r\n\r"), send_line(fd);
	for (long n; (n = SYS(read, fd, in + length, sizeof in - length)) > 0;) length += n;
	while (body < length && (in[body - 4] != '\r' || in[body - 2] != '\r')) body++;
	return length == 0 || SYS(write, 1, in + body, length - body) < 0;
}

int main(int argc, char **argv) {
	long ignore[4] = {1};
	SYS(rt_sigaction, 13, ignore, 0, 8);
	return *argv[1] == 'c' ? call(argv[2], argv[3]) : serve(argv[1], argv[2]);
}
