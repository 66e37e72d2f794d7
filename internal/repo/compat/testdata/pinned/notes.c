// Shows the behaviors of the rules that end with engine 9 and concern one host.
#include "linux.h"

static char text[4096];

static void variables(char **environment) {
	for (; *environment; environment++) {
		if ((*environment)[0] == 'J' && (*environment)[5] == 'T') put("it has JAVA_TOOL_OPTIONS"), send_line(1);
	}
}

// collect takes many turns without a pause, under the name of a JVM's collecting thread.
static void collect(void) {
	enum { SET_NAME = 15 };
	long now[2];
	SYS(prctl, SET_NAME, "VM Thread");
	for (int i = 0; i < 200; i++) SYS(sched_yield, 0), SYS(close, 99);
	SYS(clock_gettime, 1, now), put_number(now[1]), send_line(1);
}

static void send_urgent_data(void) {
	enum { UNIX = 1, STREAM = 1, URGENT = 1 };
	int pair[2];
	SYS(socketpair, UNIX, STREAM, 0, pair), SYS(sendto, pair[0], "!", 1, URGENT, 0, 0);
}

static void rename_without_sync(void) {
	SYS(close, SYS(creat, "/simdisk/new", 0600)), SYS(rename, "/simdisk/new", "/simdisk/state");
	sleep_ms(2000);
}

// read_settings prints whether the path in a file with a checksum has been replaced.
static void read_settings(void) {
	SYS(read, SYS(open, "sealed.conf", 0), text, sizeof text);
	put(text[1] == 's' && text[2] == 'i' && text[3] == 'm' ? "replaced" : "real"), send_line(1);
}

int main(int argc, char **argv) {
	variables(argv + argc + 1), collect(), send_urgent_data(), rename_without_sync(), read_settings();
	return 0;
}
