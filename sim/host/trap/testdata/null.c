// Prints what system calls make of a null pointer.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <unistd.h>

#define N NULL
#define TRY(call, ...) printf("%s(%s): %s\n", #call, #__VA_ARGS__, syscall(SYS_##call, __VA_ARGS__) == -1 ? strerror(errno) : "ok")

#ifdef SYS_open
#define TRY_OLD(call, ...) printf("%s(%s): %s\n", #call, #__VA_ARGS__, syscall(SYS_##call, __VA_ARGS__) == -1 ? strerror(errno) : "ok")
#else
#define TRY_OLD(...) // arm64 has only the newer forms
#endif

static int child(void) {
	int id = fork();
	if (id == 0) _exit(0);
	return id;
}

int main(void) {
	static long buffer[512], zeros[8];
	int file = open("/bin/sh", O_RDONLY), timer = timerfd_create(0, 0), size = 64, pair[2];
	socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
	TRY_OLD(stat, "/", N);
	TRY_OLD(stat, N, buffer);
	TRY_OLD(stat, "/missing", N);
	TRY_OLD(lstat, "/", N);
	TRY(fstat, file, N);
	TRY(newfstatat, file, N, buffer, 0);
	TRY(newfstatat, AT_FDCWD, N, buffer, 0);
	TRY(newfstatat, file, "", N, AT_EMPTY_PATH);
	TRY(statfs, "/", N);
	TRY(fstatfs, file, N);
	TRY_OLD(open, N, 0);
	TRY_OLD(access, N, 0);
	TRY(openat, AT_FDCWD, N, 0);
	TRY(faccessat, AT_FDCWD, N, 0);
	TRY(mkdirat, AT_FDCWD, N, 0);
	TRY(readlinkat, AT_FDCWD, "/proc/self/exe", N, 9L);
	TRY(chdir, N);
	TRY_OLD(mkdir, N, 0);
	TRY_OLD(readlink, "/proc/self/exe", N, 9L);
	TRY(getcwd, N, 4096L);
	TRY(utimensat, AT_FDCWD, N, N, 0);
	TRY(read, file, N, 1L);
	TRY(fcntl, file, F_GETLK, N);
	TRY_OLD(pipe, N);
	TRY(pipe2, N, 0);
	TRY(uname, N);
	TRY(sysinfo, N);
	TRY(getrusage, 0, N);
	TRY(times, N);
	TRY(getrlimit, 0, N);
	TRY(setrlimit, 0, N);
	TRY(prlimit64, 0, 0, N, N);
	TRY(getresuid, N, N, N);
	TRY(getcpu, N, N, N);
	TRY(sched_getaffinity, 0, 1024L, N);
	TRY(prctl, PR_GET_NAME, N);
	TRY(getrandom, N, 1L, 0);
	TRY(clock_gettime, 0, N);
	TRY(clock_getres, 0, N);
	TRY(gettimeofday, N, N);
	TRY_OLD(time, N);
	TRY(nanosleep, N, N);
	TRY(clock_nanosleep, 0, 0, N, N);
	TRY(getitimer, 0, N);
	TRY(setitimer, 0, zeros, N);
	TRY(timer_create, 0, N, N);
	TRY(timerfd_gettime, timer, N);
	TRY(timerfd_settime, timer, 0, N, N);
	TRY(timerfd_settime, timer, 0, zeros, N);
	TRY(socketpair, AF_UNIX, SOCK_STREAM, 0, N);
	TRY(getsockname, pair[0], N, &size);
	TRY(getpeername, pair[0], buffer, N);
	TRY(getsockopt, pair[0], SOL_SOCKET, SO_TYPE, N, &size);
	TRY(ioctl, pair[0], FIONREAD, N);
	TRY(write, pair[0], N, 1L);
	TRY(write, pair[0], "x", 1L);
	TRY_OLD(poll, N, 1L, 0);
	TRY(recvfrom, pair[1], buffer, 1L, 0, N, N);
	TRY_OLD(select, 0, N, N, N, zeros);
	TRY(wait4, child(), N, 0, N);
	TRY(waitid, P_PID, child(), N, WEXITED, N);
}
