package procfs

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// Interface is a network interface. Its IPv4 address is in a network of 8 bits.
type Interface struct {
	Index, MTU int
	Name       string
	Loopback   bool
	Addresses  []netip.Prefix
	Hardware   [6]byte
}

// Interfaces returns the two interfaces of a host. Only loopback has an IPv6 address.
func (h Host) Interfaces() []Interface {
	lo := Interface{Index: socket.LoopbackInterface, MTU: 65536, Name: "lo", Loopback: true}
	lo.Addresses = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/8"), netip.MustParsePrefix("::1/128")}
	eth := Interface{Index: socket.EthernetInterface, MTU: 1500, Name: "eth0", Addresses: []netip.Prefix{netip.PrefixFrom(h.Addr, 8)}, Hardware: [6]byte{2}}
	copy(eth.Hardware[2:], h.Addr.AsSlice())
	return []Interface{lo, eth}
}

// Gateway is the next hop of the default route, by which programs find their host's main interface. No host has it.
var Gateway = netip.AddrFrom4([4]byte{10, 255, 255, 254})

// hex formats an address as /proc/net does: in words of 32 bits, in the byte order of the machine.
func hex(ip netip.Addr) (text string) {
	for word := range slices.Chunk(ip.AsSlice(), 4) {
		slices.Reverse(word)
		text += fmt.Sprintf("%X", word)
	}
	return text
}

func (v View) routes() string {
	const line = "eth0\t%s\t%s\t%04X\t0\t0\t0\t%s\t0\t0\t0\n"
	const none, up, throughGateway = "00000000", 1, 2
	return "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n" +
		fmt.Sprintf(line, none, hex(Gateway), up|throughGateway, none) +
		fmt.Sprintf(line, hex(netip.PrefixFrom(Gateway, 8).Masked().Addr()), none, up, "000000FF")
}

func (v View) devices() string {
	text := "Inter-|   Receive                                                |  Transmit\n" +
		" face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed\n"
	for _, i := range v.Host.Interfaces() {
		text += fmt.Sprintf("%6s:%s\n", i.Name, strings.Repeat("       0", 16))
	}
	return text
}

func (v View) ipv6Addresses() string {
	if v.Sockets == nil {
		return ""
	}
	return "00000000000000000000000000000001 01 80 10 80       lo\n"
}

// ipSockets returns the content of a table such as /proc/net/tcp.
func ipSockets(family socket.Family, typ socket.Type) func(View) string {
	return func(v View) string {
		var b strings.Builder
		remote := "rem_address"
		if family == socket.Inet6 {
			remote = "remote_address"
		}
		fmt.Fprintf(&b, "  sl  local_address %s   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n", remote)
		listed := slices.DeleteFunc(v.Sockets(), func(s socket.Status) bool { return s.Family != family || s.Type != typ || !s.Listed() })
		for i, s := range listed {
			if s.State == socket.Listening {
				s.SendQueue = 0
			}
			fmt.Fprintf(&b, "%4d: %s:%04X %s:%04X %02X %08X:%08X 00:00000000 00000000 %5d        0 %d 1 0000000000000000 0 0 0 10 -1\n",
				i, hex(s.Local.Addr()), s.Local.Port(), hex(s.Remote.Addr()), s.Remote.Port(), s.State, s.SendQueue, s.ReceiveQueue, v.Process.UID, s.Inode)
		}
		return b.String()
	}
}

func (v View) unixSockets() string {
	const accepts, unconnected, connected = 1 << 16, 1, 3
	var b strings.Builder
	b.WriteString("Num       RefCount Protocol Flags    Type St Inode Path\n")
	for _, s := range v.Sockets() {
		if s.Family != socket.Unix {
			continue
		}
		flags, state := 0, unconnected
		if s.State == socket.Listening {
			flags = accepts
		} else if s.State == socket.Established {
			state = connected
		}
		fmt.Fprintf(&b, "0000000000000000: 00000002 00000000 %08X %04X %02X %5d", flags, s.Type, state, s.Inode)
		if s.Path != "" {
			b.WriteString(" " + strings.ReplaceAll(s.Path, "\x00", "@"))
		}
		b.WriteByte('\n')
	}
	return b.String()
}

// interfaceFiles returns the files of /sys/class/net.
func interfaceFiles() (all []file) {
	for n, i := range (Host{}).Interfaces() {
		dir := "/sys/class/net/" + i.Name
		all = append(all,
			file{dir + "/address", func(v View) string {
				return strings.ReplaceAll(fmt.Sprintf("% x\n", v.Host.Interfaces()[n].Hardware), " ", ":")
			}},
			file{dir + "/ifindex", number(i.Index)}, file{dir + "/mtu", number(i.MTU)}, file{dir + "/operstate", fixed("up\n")})
	}
	return all
}
