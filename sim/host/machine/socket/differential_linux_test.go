//go:build amd64 || arm64

package socket_test

import (
	"flag"
	"net/netip"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

var kinds = []struct {
	name string
	unix bool
	typ  socket.Type
}{
	{"tcp", false, socket.Stream}, {"udp", false, socket.Datagram},
	{"unix", true, socket.Stream}, {"unixgram", true, socket.Datagram}, {"unixpacket", true, socket.SeqPacket},
}

// Random calls give the same results on a simulated host as on this kernel. For more of them, pass -rapid.checks=10000.
func TestSocketsAgreeWithLinux(t *testing.T) {
	if !inOwnNetwork(t) {
		return
	}
	t.Chdir(t.TempDir())
	for _, kind := range kinds {
		t.Run(kind.name, rapid.MakeCheck(func(t *rapid.T) {
			q := drawSequence(t, kind.unix, kind.typ)
			requireLikeLinux(t, q, play(q, newWorld().add(), 7000))
		}))
	}
}

func requireLikeLinux(t rapid.TB, q sequence, got []string) {
	want := play(q, linux{}, nextPorts())
	if !slices.Equal(want, got) { // a busy kernel may deliver a packet after the call that sent it has returned
		want = play(q, linux{pause: time.Millisecond}, nextPorts())
	}
	for i := range want {
		if i >= len(got) || want[i] != got[i] {
			t.Fatalf("after\n%s\nLinux:     %s\nsimulated: %s", strings.Join(want[:i], "\n"), want[i], append(got, "nothing")[i])
		}
	}
}

var portsUsed int

// nextPorts returns the first of two ports below the ephemeral ones, which no recent sequence has left in TIME_WAIT.
func nextPorts() uint16 {
	portsUsed += 2
	return uint16(1024 + portsUsed%30000)
}

const inOwnNetworkVariable = "ZOOBREAK_TEST_OWN_NETWORK"

// inOwnNetwork runs the test again in a network namespace that has only loopback, so that it can reach no socket but its
// own. It returns true in that process.
func inOwnNetwork(t *testing.T) bool {
	if os.Getenv(inOwnNetworkVariable) != "" {
		setUpLoopback(t)
		return true
	}
	args := []string{"-test.run=" + onlyThis(t), "-rapid.seed=1", "-rapid.checks=200", "-rapid.nofailfile"}
	flag.Visit(func(f *flag.Flag) {
		if strings.HasPrefix(f.Name, "rapid.") {
			args = append(args, "-"+f.Name+"="+f.Value.String())
		}
	})
	cmd := exec.Command(os.Args[0], args...)
	cmd.Env = append(os.Environ(), inOwnNetworkVariable+"=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNET,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
	}
	out, err := cmd.CombinedOutput()
	if cmd.Process == nil || strings.Contains(string(out), noLoopback) {
		t.Skipf("cannot make a network namespace: %v %s", err, out)
	}
	require.NoError(t, err, "%s", out)
	return false
}

const noLoopback = "cannot set up loopback"

// setUpLoopback brings the interface up, and adds the address of the simulated host to it.
func setUpLoopback(t *testing.T) {
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_DGRAM, 0)
	require.NoError(t, err)
	defer syscall.Close(fd)
	configure := func(request uintptr, name string, value []byte) {
		var ifreq [40]byte
		copy(ifreq[:], name)
		copy(ifreq[syscall.IFNAMSIZ:], value)
		_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, uintptr(fd), request, uintptr(unsafe.Pointer(&ifreq)))
		require.Zero(t, errno, noLoopback)
	}
	configure(syscall.SIOCSIFFLAGS, "lo", []byte{syscall.IFF_UP})
	configure(syscall.SIOCSIFADDR, "lo:1", socket.IPAddr(netip.MustParseAddrPort(hostAddress+":0")).Sockaddr())
}

// onlyThis returns the value of -test.run that selects t, and those of its subtests that were asked for.
func onlyThis(t *testing.T) string {
	_, subtests, _ := strings.Cut(flag.Lookup("test.run").Value.String(), "/")
	return "^" + t.Name() + "$/" + subtests
}
