//go:build linux && (amd64 || arm64)

package trap

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/netlink"
	"github.com/zoobreak/zoobreak/sim/internal/procfs"
)

// How programs learn of the host's network interfaces: glibc and Go through netlink, and the JVM through ioctl.

// interfaceData is struct ifreq.
type interfaceData struct {
	name  [16]byte
	value [24]byte
}

func sockaddrOf(ip []byte) []byte { return append([]byte{syscall.AF_INET, 0, 0, 0}, ip...) }

func (t *thread) interfaceRequest(request int) result {
	all := t.host.about.Interfaces()
	if request == syscall.SIOCGIFCONF {
		return t.listInterfaces(all)
	}
	if request>>8 != syscall.SIOCGIFCONF>>8 {
		return t.unknownIoctl(request)
	}
	data := load[interfaceData](t, t.Args[2])
	name, _, _ := bytes.Cut(data.name[:], []byte{0})
	at := slices.IndexFunc(all, func(i procfs.Interface) bool {
		if request == syscall.SIOCGIFNAME {
			return i.Index == int(binary.LittleEndian.Uint32(data.value[:]))
		}
		return i.Name == string(name)
	})
	if at < 0 {
		return fail(syscall.ENODEV)
	}
	const askDriver = 0x8946 // SIOCETHTOOL
	if request == askDriver {
		return fail(syscall.EOPNOTSUPP)
	}
	value, known := interfaceValue(all[at], request)
	if !known {
		return t.refuse("changing a network interface", syscall.EPERM)
	}
	copy(data.name[:], all[at].Name+"\x00")
	clear(data.value[copy(data.value[:], value):])
	return store(t, t.Args[2], data)
}

func interfaceValue(i procfs.Interface, request int) (value []byte, known bool) {
	kind, flags := netlink.Link(i)
	address, index := i.Addresses[0].Addr().AsSlice(), child.Bytes([]int32{int32(i.Index)})
	value, known = map[int][]byte{
		syscall.SIOCGIFFLAGS: child.Bytes([]uint32{flags}), syscall.SIOCGIFINDEX: index, syscall.SIOCGIFNAME: index,
		syscall.SIOCGIFMTU: child.Bytes([]int32{int32(i.MTU)}), syscall.SIOCGIFTXQLEN: nil, syscall.SIOCGIFMETRIC: nil, syscall.SIOCGIFMAP: nil,
		syscall.SIOCGIFADDR: sockaddrOf(address), syscall.SIOCGIFDSTADDR: sockaddrOf(address), syscall.SIOCGIFNETMASK: sockaddrOf([]byte{255, 0, 0, 0}),
		syscall.SIOCGIFBRDADDR: sockaddrOf([]byte{address[0], 255, 255, 255}), syscall.SIOCGIFHWADDR: append(child.Bytes([]uint16{kind}), i.Hardware[:]...),
	}[request]
	return value, known
}

func (t *thread) listInterfaces(all []procfs.Interface) result {
	list := load[struct {
		size    int32
		address uint64
	}](t, t.Args[2])
	entries := make([]interfaceData, len(all))
	for n, i := range all {
		copy(entries[n].name[:], i.Name)
		copy(entries[n].value[:], sockaddrOf(i.Addresses[0].Addr().AsSlice()))
	}
	b := child.Bytes(entries)
	if each := len(b) / len(entries); list.address != 0 {
		b = b[:max(0, min(len(b), int(list.size)/each*each))]
		t.put(list.address, b)
	}
	return store(t, t.Args[2], int32(len(b)))
}

// netlinkFile is a netlink socket.
type netlinkFile struct {
	inert
	netlink.Socket
	host        *host
	edge, inode uint64
}

func (t *thread) openNetlink(protocol, flags int) result {
	h := t.host
	if protocol != netlink.Route && protocol != netlink.Diagnostics {
		return t.refuse(fmt.Sprint("a netlink socket of protocol ", protocol), syscall.EPROTONOSUPPORT)
	}
	f := &netlinkFile{host: h, edge: 1, inode: 1, Socket: netlink.Socket{
		Protocol: protocol, Port: uint32(t.process.id), Interfaces: h.about.Interfaces(), Sockets: h.sockets.Statuses, UID: h.user().uid, Basic: h.rules.BasicSockets,
	}}
	if !f.Basic {
		f.inode = h.newInode()
	}
	return t.process.open(f, flags)
}

func (f *netlinkFile) stat() syscall.Stat_t    { return statWithInode(syscall.S_IFSOCK|0o777, f.inode) }
func (f *netlinkFile) ready() (uint32, uint64) { return bitIf(f.Readable(), pollIn) | pollOut, f.edge }

func (f *netlinkFile) read(b []byte) (int, syscall.Errno) {
	answer, errno := f.Receive(false)
	return copy(b, answer), errno
}

func (f *netlinkFile) write(_ *thread, b []byte) (int, syscall.Errno) {
	if !f.Basic {
		f.edge++
		f.host.changed()
	}
	return f.Send(b)
}

// netlinkCall makes a call on a netlink socket. Binding it and setting its options have no effect.
func (t *thread) netlinkCall(d *description, f *netlinkFile) result {
	switch t.Number {
	case syscall.SYS_GETSOCKNAME:
		return t.putSized(netlink.Address(f.Port), t.Args[1], t.Args[2])
	case syscall.SYS_SENDTO:
		return count(f.write(t, t.gather(t.buffer())))
	case syscall.SYS_SENDMSG:
		return count(f.write(t, t.gather(t.messageAt(t.Args[1]).data)))
	case syscall.SYS_RECVFROM:
		return t.takeAnswer(d, f, message{data: t.buffer(), name: t.Args[4], nameSize: t.Args[5]}, t.int(3))
	case syscall.SYS_RECVMSG:
		return t.takeAnswer(d, f, t.messageAt(t.Args[1]), t.int(2))
	}
	return 0
}

// takeAnswer blocks for ever in a program that waits for news of the interfaces.
func (t *thread) takeAnswer(d *description, f *netlinkFile, m message, flags int) result {
	return t.untilReady(d.blocks() && flags&syscall.MSG_DONTWAIT == 0 && !f.Basic, never, func() result {
		answer, errno := f.Receive(flags&syscall.MSG_PEEK != 0)
		if errno != 0 {
			return fail(errno)
		}
		return t.deliverTo(m, incoming{data: answer[:min(len(answer), m.data.size())], size: len(answer), from: netlink.Address(0)}, flags)
	})
}
