//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// Read copies from the thread's memory, and reports whether all of it was readable.
func (t *Thread) Read(address uint64, b []byte) bool {
	return t.transfer(abi.SysProcessVMReadv, address, b)
}

// Write copies to the thread's memory, and reports whether all of it was writable.
func (t *Thread) Write(address uint64, b []byte) bool {
	return t.transfer(abi.SysProcessVMWritev, address, b)
}

func (t *Thread) transfer(call uintptr, address uint64, b []byte) bool {
	if len(b) == 0 {
		return true
	}
	if r := &t.Process.group.replay; r.thread != nil {
		if call == abi.SysProcessVMReadv {
			r.read(t, address, b)
		} else {
			r.write(t, address, b)
		}
		return true
	}
	local, remote := syscall.Iovec{Base: &b[0], Len: uint64(len(b))}, [2]uint64{address, uint64(len(b))}
	n, _, errno := syscall.RawSyscall6(call, uintptr(t.tid), uintptr(unsafe.Pointer(&local)), 1, uintptr(unsafe.Pointer(&remote)), 1, 0)
	return errno == 0 && int(n) == len(b)
}

// String reads a C string of less than PATH_MAX bytes.
func (t *Thread) String(address uint64) (string, bool) {
	var chunk [256]byte
	var s []byte
	for len(s) < syscall.PathMax {
		b := chunk[:min(uint64(len(chunk)), pageSize-address%pageSize)] // the next page need not be mapped
		if !t.Read(address, b) {
			break
		}
		if end := bytes.IndexByte(b, 0); end >= 0 {
			return string(s) + string(b[:end]), true
		}
		s, address = append(s, b...), address+uint64(len(b))
	}
	return "", false
}

// Load reads a value that has no pointers.
func Load[T comparable](t *Thread, address uint64) (v T, ok bool) {
	ok = t.Read(address, bytesOf(&v))
	return v, ok
}

// Store writes a value that has no pointers.
func Store[T comparable](t *Thread, address uint64, v T) bool { return t.Write(address, bytesOf(&v)) }

func bytesOf[T comparable](v *T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(v)), unsafe.Sizeof(*v))
}

// Bytes returns the memory of values that have no pointers.
func Bytes[T comparable](all []T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(all))), uintptr(len(all))*unsafe.Sizeof(all[0]))
}
