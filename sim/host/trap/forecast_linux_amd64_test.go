package trap_test

import (
	"fmt"
	"io"
	"net"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

func init() {
	guests["requests"] = func([]string) {
		time.Sleep(time.Second)
		c := must(net.Dial("tcp", "client1:7000"))
		for i := range 100 {
			header, body := make([]byte, 4), make([]byte, 40*i+1)
			must(c.Write(append(fmt.Appendf(nil, "%04d", i), body...)))
			must(io.ReadFull(c, header))
			must(io.ReadFull(c, body))
			if i%10 == 0 {
				fmt.Println(string(header), time.Now().UnixNano())
			}
		}
	}
}

// requestsInPython waits in each of the ways that client libraries use. It prints what would show a changed schedule, clock or
// layout of memory, and it returns from a signal handler.
const requestsInPython = `
import os, queue, select, selectors, signal, socket, threading, time
time.sleep(1)
signal.signal(signal.SIGUSR1, lambda *_: print("signal"))
c, (wakes, woken), counter, replies = socket.create_connection(("client1", 7000)), socket.socketpair(), os.eventfd(0), queue.Queue()
kept = select.epoll()
kept.register(counter, select.EPOLLIN)
kept.register(c, select.EPOLLIN)

def with_new_epoll(files):
    with selectors.EpollSelector() as s:
        for f in files:
            s.register(f, selectors.EVENT_READ)
        return s.select(5)

def with_kept_epoll(files):
    kept.modify(c, select.EPOLLIN | select.EPOLLOUT)
    kept.poll(5)
    kept.modify(c, select.EPOLLIN)
    return kept.poll(0)

def exchange(wait):
    for i in range(30):
        wait([woken])
        woken.recv(1)
        os.eventfd_read(counter)
        c.send(b"%04d" % i + bytes(i + 1))
        wait([c, woken])
        header = c.recv(4)
        ready = wait([c])
        replies.put((header, len(c.recv(i + 1)), len(ready), time.monotonic_ns()))

for timeout, wait in (None, with_new_epoll), (None, with_kept_epoll), (5, lambda files: select.select(files, [], [], 5)[0]):
    c.settimeout(timeout)
    thread = threading.Thread(target=exchange, args=[wait])
    thread.start()
    for i in range(30):
        os.eventfd_write(counter, 1)
        wakes.send(b"x")
        reply = replies.get()
        if i % 5 == 0:
            print(reply, id(bytearray(1 << 20)))
    thread.join()
    os.kill(os.getpid(), signal.SIGUSR1)
print("done")
`

// runWithEcho runs a client against an echo server.
func runWithEcho(t *testing.T, seed uint64, forecasts *trap.Forecasts, args ...string) (*world, branchResult) {
	if _, err := exec.LookPath(args[0]); err != nil {
		t.Skip(err)
	}
	w := newWorld(t, seed)
	w.start(self("server")...)
	w.adjust = func(c *trap.Config) { c.Forecasts = forecasts }
	g := w.start(args...)
	w.pass(time.Minute)
	return w, branchResult{g.output(), w.kernel.Digest()}
}

func TestForecastsChangeNoRun(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	for name, args := range map[string][]string{"Go": self("requests"), "Python": {"/usr/bin/python3", "-Su", "-c", requestsInPython}} {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(4) { // they differ in how often threads give way
				w, want := runWithEcho(t, seed, nil, args...)
				require.Empty(t, w.failures(), want.output)
				require.False(t, w.guests[1].Alive(), want.output)
				var forecasts trap.Forecasts
				_, got := runWithEcho(t, seed, &forecasts, args...)
				assert.Equal(t, want, got)
				assert.False(t, forecasts.Wrong)
				assert.Greater(t, forecasts.Answered, 100)
			}
		})
	}
}

func TestAWrongForecastAbortsTheRunAndItsRepetitionHasNone(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	// The kernel fails a write from a bad address with EFAULT, but a thread that copies the bytes itself gets SIGSEGV.
	args := []string{"/usr/bin/python3", "-Su", "-c", `
import ctypes, os
counter, libc = os.eventfd(0), ctypes.CDLL(None)
for i in range(9):
    os.eventfd_write(counter, 1)
    print(libc.write(counter, None, 8))`}
	_, want := runWithEcho(t, 1, nil, args...)
	require.Contains(t, want.output, "-1\n-1")

	var forecasts trap.Forecasts
	w, _ := runWithEcho(t, 1, &forecasts, args...)
	require.True(t, forecasts.Wrong)
	assert.NotNil(t, w.aborted)

	forecasts.Answered = 0
	_, got := runWithEcho(t, 1, &forecasts, args...)
	assert.Equal(t, want, got)
	assert.Zero(t, forecasts.Answered)
}
