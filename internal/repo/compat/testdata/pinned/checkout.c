// Prints its working directory, the mode and time of its own file, and the result of a call with a null pointer.
#include "linux.h"

int main(int argc, char **argv) {
	static char dir[4096];
	static long status[18];
	SYS(getcwd, dir, sizeof dir), SYS(stat, argv[0], status);
	put(dir), put(" "), put_number(status[3] & 0777), put(" "), put_number(status[11]), send_line(1);
	put_number(SYS(uname, 0)), send_line(1);
	return 0;
}
