//go:build linux && (amd64 || arm64)

package trap_test

import (
	"bufio"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"sync"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// The test binary is also the stock Go program that the tests run. Its first argument names one of these.
const guestEnv = "ZOOBREAK_TEST_GUEST"

var guests = map[string]func(args []string){
	"clock":      clockGuest,
	"threads":    threadsGuest,
	"server":     serverGuest,
	"client":     clientGuest,
	"mapping":    mappingGuest,
	"locks":      locksGuest,
	"interfaces": interfacesGuest,
	"signalfd":   signalFileGuest,
	"shm":        sharedMemoryGuest,
	"dial":       func(args []string) { _, err := net.DialTimeout(args[0], args[1], time.Second); fmt.Println(err) },
	"panic":      func([]string) { explode() },
	"stubborn":   stubbornGuest,
	"probes":     probingGuest,
	"groups":     groupsGuest,
	"memory":     memoryGuest,
	"tight":      tightGuest,
	"busy":       busyGuest,
	"poll": func([]string) {
		for start := time.Now(); time.Since(start) < 2*time.Second; {
		}
		fmt.Println("done")
	},
	"spin": func([]string) {
		for range 1 << 62 {
		}
	},
}

func TestMain(m *testing.M) {
	if os.Getenv(guestEnv) != "" {
		guests[os.Args[1]](os.Args[2:])
		return
	}
	os.Exit(m.Run())
}

func self(name string, args ...string) []string {
	return append([]string{must(os.Executable()), name}, args...)
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

//go:noinline
func explode() { panic("on purpose") }

func clockGuest([]string) {
	start := time.Now()
	time.Sleep(30 * time.Minute)
	fmt.Println(start.UTC().Format(time.DateTime), time.Since(start).Round(time.Second), must(os.Hostname()), os.Getpid(), runtime.NumCPU())
	fmt.Println(rand.Text())
}

// threadsGuest prints the order in which real threads get a turn.
// threadsGuest leaves the order of its lines to the kernel's scheduler. Go's runtime would fix most of it: it starts one thread
// after the other, and package os lets one write at a time. So all threads wait in the kernel for one event, and write directly.
func threadsGuest([]string) {
	const threads = 4
	runtime.GOMAXPROCS(threads + 1)
	var gate [2]int
	check(syscall.Pipe(gate[:]))
	var wg sync.WaitGroup
	for i := range threads {
		wg.Go(func() {
			runtime.LockOSThread()
			must(syscall.Read(gate[0], make([]byte, 1)))
			for range 5 {
				must(syscall.Write(syscall.Stdout, fmt.Appendln(nil, i)))
			}
		})
	}
	time.Sleep(time.Second)
	check(syscall.Close(gate[1]))
	wg.Wait()
}

func serverGuest([]string) {
	c := must(must(net.Listen("tcp", ":7000")).Accept())
	fmt.Println(c.RemoteAddr().(*net.TCPAddr).IP, must(io.Copy(c, c)))
}

// clientGuest sends more than the buffers of a connection hold.
func clientGuest([]string) {
	time.Sleep(time.Second)
	c := must(net.Dial("tcp", "client1:7000")).(*net.TCPConn)
	go func() {
		must(c.Write(make([]byte, 1<<20)))
		check(c.CloseWrite())
	}()
	fmt.Println(must(io.Copy(io.Discard, c)))
}

// mappingGuest stores into two pages, and syncs the first.
func mappingGuest([]string) {
	f := must(os.Create("/simdisk/mapped"))
	check(f.Truncate(8192))
	check(f.Sync())
	check(must(os.Open("/simdisk")).Sync())
	b := must(syscall.Mmap(int(f.Fd()), 0, 8192, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED))
	b[0], b[4096] = 'a', 'b'
	if _, _, errno := syscall.Syscall(syscall.SYS_MSYNC, uintptr(unsafe.Pointer(&b[0])), 4096, syscall.MS_SYNC); errno != 0 {
		panic(errno)
	}
	time.Sleep(time.Hour)
}

// locksGuest holds a lock that its child must wait for.
func locksGuest(args []string) {
	f := must(os.OpenFile("/simdisk/lock", os.O_CREATE|os.O_RDWR, 0o644))
	start := time.Now()
	check(syscall.FcntlFlock(f.Fd(), syscall.F_SETLKW, &syscall.Flock_t{Type: syscall.F_WRLCK}))
	if len(args) > 0 {
		fmt.Println("the child waited", time.Since(start).Round(time.Second))
		return
	}
	c := exec.Command(os.Args[0], "locks", "child")
	c.Stdout = os.Stdout
	check(c.Start())
	time.Sleep(5 * time.Second)
	check(f.Close())
	check(c.Wait())
}

func interfacesGuest([]string) { fmt.Println(must(net.InterfaceAddrs())) }

func stubbornGuest([]string) {
	signal.Ignore(syscall.SIGTERM)
	bufio.NewReader(os.Stdin).ReadString('\n')
}

func raw(number uintptr, a, b, c uintptr) uintptr {
	r, _, errno := syscall.RawSyscall(number, a, b, c)
	if errno != 0 {
		panic(errno)
	}
	return r
}

// sharedMemoryGuest lets a child store a byte in a segment, and prints it with the number of attachments before and after shmdt.
func sharedMemoryGuest(args []string) {
	const key, create, stat = 7, 0o1600, 2
	id := raw(syscall.SYS_SHMGET, key, 100, create)
	address := raw(syscall.SYS_SHMAT, id, 0, 0)
	var pipe [2]int // the way to reach memory by its address that go vet accepts
	check(syscall.Pipe(pipe[:]))
	if len(args) > 0 {
		must(syscall.Write(pipe[1], []byte("x")))
		raw(syscall.SYS_READ, uintptr(pipe[0]), address, 1)
		return
	}
	check(exec.Command(os.Args[0], "shm", "child").Run())
	raw(syscall.SYS_WRITE, 1, address, 1)
	attached := func() uint64 {
		status := make([]uint64, 14)
		syscall.RawSyscall(syscall.SYS_SHMCTL, id, stat, uintptr(unsafe.Pointer(&status[0])))
		return status[11]
	}
	before := attached()
	raw(syscall.SYS_SHMDT, address, 0, 0)
	fmt.Println("", before, attached())
}

// signalFileGuest blocks a signal, has it sent a second later, and waits for it on a signalfd.
func signalFileGuest([]string) {
	runtime.LockOSThread()
	mask, start, thread := uint64(1)<<(syscall.SIGUSR1-1), time.Now(), syscall.Gettid()
	syscall.RawSyscall6(syscall.SYS_RT_SIGPROCMASK, 0, uintptr(unsafe.Pointer(&mask)), 0, 8, 0, 0)
	fd, _, _ := syscall.RawSyscall6(syscall.SYS_SIGNALFD4, ^uintptr(0), uintptr(unsafe.Pointer(&mask)), 8, 0, 0, 0)
	time.AfterFunc(time.Second, func() { check(syscall.Tgkill(os.Getpid(), thread, syscall.SIGUSR1)) })
	info := make([]byte, 128)
	must(syscall.Read(int(fd), info))
	fmt.Println(syscall.Signal(info[0]), time.Since(start).Round(time.Second))
}

// probingGuest asks what servers ask at their start.
func probingGuest([]string) {
	syscall.Close(0)
	var st syscall.Stat_t
	_, _, closed := syscall.Syscall6(abi.SysFstatat, 0, uintptr(unsafe.Pointer(new(byte))), uintptr(unsafe.Pointer(&st)), fs.AtEmptyPath, 0, 0)
	fmt.Println(closed, "|", syscall.Fstatfs(0, new(syscall.Statfs_t)))
	_, sctp := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, syscall.IPPROTO_SCTP)
	fmt.Println(sctp)
	net.Listen("unix", "/tmp/app.sock")
	entries, _ := os.ReadDir("/tmp")
	info, _ := os.Stat("/tmp/app.sock")
	_, err := os.Open("/tmp/app.sock")
	fmt.Println(entries[0].Type() == os.ModeSocket, info.Mode().Type() == os.ModeSocket, errors.Unwrap(err))
}
