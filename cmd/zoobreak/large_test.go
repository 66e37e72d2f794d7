package main_test

import (
	"bufio"
	bytesof "encoding/binary"
	"flag"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/wire"
)

var large = flag.Int("large", 0, "how many znodes BenchmarkLarge loads; 0: it is left out")

const (
	largeData    = 100     // bytes of each znode
	largeParent  = 1_000   // znodes below one parent
	largeEntries = 100_000 // of the log, behind the snapshot
	inPipe       = 1_000   // requests that wait at most
)

// BenchmarkLarge loads a server of this machine with many znodes, kills it with a snapshot and
// 100,000 log entries behind it on the disk, and starts it again: make long ROWS=bench-large. It tells
// what is resident, by /proc, and how long the start takes until a client has an answer.
func BenchmarkLarge(b *testing.B) {
	if *large == 0 {
		b.Skip("it takes minutes: make long ROWS=bench-large")
	}
	dir := b.TempDir()
	for b.Loop() {
		loadLarge(b, dir)
		settle(b, dir)
		behindTheSnapshot(b, dir)
		restartLarge(b, dir)
	}
}

func startLarge(b *testing.B, dir string, args ...string) *served {
	return launch(b, append([]string{"--dev", "--data", dir, "--client", "127.0.0.1:0", "--log", "none"}, args...)...)
}

func loadLarge(b *testing.B, dir string) {
	s := startLarge(b, dir)
	p := openPipe(b, s.connect)
	began := time.Now()
	p.creates(*large)
	b.ReportMetric(float64(*large)/time.Since(began).Seconds(), "creates/s")
	s.report("loaded")
	require.Equal(b, 0, s.end(syscall.SIGTERM))
}

// settle leaves a snapshot behind, and next to nothing in the log.
func settle(b *testing.B, dir string) {
	s := startLarge(b, dir, "--set", "snapCount=2")
	p := openPipe(b, s.connect)
	p.sets(1)
	loaded := p.last
	for deadline := time.Now().Add(4 * bound); newestSnapshot(b, dir) < loaded; p.sets(1) {
		require.True(b, time.Now().Before(deadline), "a snapshot is written")
		time.Sleep(100 * time.Millisecond)
	}
	require.Equal(b, 0, s.end(syscall.SIGTERM))
}

func newestSnapshot(b *testing.B, dir string) (newest wire.Zxid) {
	names, err := filepath.Glob(filepath.Join(server.FilesDir(dir), "snapshot.*"))
	require.NoError(b, err)
	for _, name := range names {
		z, err := strconv.ParseUint(strings.TrimPrefix(filepath.Ext(name), "."), 16, 64)
		if err == nil {
			newest = max(newest, wire.Zxid(z))
		}
	}
	return newest
}

func behindTheSnapshot(b *testing.B, dir string) {
	s := startLarge(b, dir, "--set", "snapCount=1000000000")
	p := openPipe(b, s.connect)
	began := time.Now()
	p.sets(largeEntries)
	b.ReportMetric(largeEntries/time.Since(began).Seconds(), "sets/s")
	s.report("written")
	s.end(syscall.SIGKILL)
}

func restartLarge(b *testing.B, dir string) {
	began := time.Now()
	s := startLarge(b, dir)
	p := openPipe(b, s.connect)
	require.Equal(b, wire.OK, p.ask(&wire.Request{Op: wire.OpGetData, Path: largePath(*large - 1)}))
	b.ReportMetric(time.Since(began).Seconds(), "s-restart")
	b.ReportMetric(s.processorSeconds(), "cpu-s-restart")
	s.report("restarted")
	p.creates(0)
	require.Equal(b, wire.NodeExists, p.ask(create(largePath(0))), "it is all there")
	require.Equal(b, 0, s.end(syscall.SIGTERM))
}

// report tells what the process has in memory, now and at most.
func (s *served) report(when string) {
	b := s.t.(*testing.B)
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", s.cmd.Process.Pid))
	require.NoError(b, err)
	for _, line := range strings.Split(string(text), "\n") {
		var kib float64
		if n, _ := fmt.Sscanf(line, "VmRSS: %f kB", &kib); n == 1 {
			b.ReportMetric(kib*1024/1e6, "MB-"+when)
		}
		if n, _ := fmt.Sscanf(line, "VmHWM: %f kB", &kib); n == 1 {
			b.ReportMetric(kib*1024/1e6, "MB-peak-"+when)
		}
	}
}

// processorSeconds is what the process has worked: on a machine that does other things as well
// a start takes longer than that.
func (s *served) processorSeconds() float64 {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", s.cmd.Process.Pid))
	require.NoError(s.t, err)
	const perSecond = 100 // ticks, on Linux
	var user, system float64
	fields := strings.Fields(string(text[strings.LastIndexByte(string(text), ')')+1:]))
	_, err = fmt.Sscan(fields[11], &user)
	require.NoError(s.t, err)
	_, err = fmt.Sscan(fields[12], &system)
	require.NoError(s.t, err)
	return (user + system) / perSecond
}

func largePath(i int) wire.Path {
	return wire.Path(fmt.Sprintf("/dir-%d/node-%010d", i/largeParent, i))
}

func create(p wire.Path) *wire.Request {
	return &wire.Request{Op: wire.OpCreate, Path: p, Data: make([]byte, largeData), ACL: wire.WorldACL(wire.PermAll)}
}

// pipe is a client that does not wait for one answer before it asks the next.
type pipe struct {
	b    *testing.B
	conn net.Conn
	in   *bufio.Reader
	out  *bufio.Writer
	xid  int32
	last wire.Zxid // of the answer that came last
}

func openPipe(b *testing.B, addr string) *pipe {
	c, err := net.Dial("tcp", addr)
	require.NoError(b, err)
	b.Cleanup(func() { c.Close() })
	require.NoError(b, c.SetDeadline(time.Now().Add(10*time.Minute)))
	p := &pipe{b: b, conn: c, in: bufio.NewReaderSize(c, 1<<16), out: bufio.NewWriterSize(c, 1<<16)}
	p.write((&wire.ConnectRequest{TimeoutMillis: 40_000, Password: make([]byte, 16)}).Encode)
	require.NoError(b, p.out.Flush())
	p.read()
	return p
}

func (p *pipe) write(encode func(*wire.Encoder)) {
	var e wire.Encoder
	mark := e.Begin()
	encode(&e)
	e.End(mark)
	_, err := p.out.Write(e.Buf)
	require.NoError(p.b, err)
}

func (p *pipe) read() []byte {
	var size [4]byte
	_, err := io.ReadFull(p.in, size[:])
	require.NoError(p.b, err)
	frame := make([]byte, bytesof.BigEndian.Uint32(size[:]))
	_, err = io.ReadFull(p.in, frame)
	require.NoError(p.b, err)
	return frame
}

func (p *pipe) ask(r *wire.Request) wire.Code {
	p.write(r.Encode)
	require.NoError(p.b, p.out.Flush())
	return wire.DecodeReplyHeader(wire.NewDecoder(p.read())).Err
}

// all makes n requests, of which at most so many wait, and takes their answers.
func (p *pipe) all(n int, request func(i int) *wire.Request) {
	tokens := make(chan struct{}, inPipe)
	go func() {
		for i := range n {
			tokens <- struct{}{}
			r := request(i)
			p.xid++
			r.Xid = p.xid
			p.write(r.Encode)
			if len(tokens) == inPipe || i == n-1 || i%100 == 0 {
				p.out.Flush()
			}
		}
	}()
	for i := range n {
		reply := wire.DecodeReplyHeader(wire.NewDecoder(p.read()))
		require.Equal(p.b, wire.OK, reply.Err, "request %d", i)
		p.last = reply.Zxid
		<-tokens
	}
}

// creates makes n znodes, each parent in front of its children.
func (p *pipe) creates(n int) {
	p.all((n+largeParent-1)/largeParent, func(i int) *wire.Request { return create(largePath(i * largeParent).Parent()) })
	p.all(n, func(i int) *wire.Request { return create(largePath(i)) })
}

func (p *pipe) sets(n int) {
	p.all(n, func(i int) *wire.Request {
		return &wire.Request{Op: wire.OpSetData, Path: largePath(i * 7919 % *large), Data: make([]byte, largeData), Version: -1}
	})
}
