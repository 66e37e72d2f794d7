//go:build linux && (amd64 || arm64)

package trap

import (
	"encoding/binary"
	"hash/crc32"
	"io"
	"path"
	"syscall"
)

// mayWriteSpecial reports whether a special file can be opened for writing: a device, a descriptor, or the name of an own thread.
func (t *thread) mayWriteSpecial(name string) bool {
	at := t.procName(name)
	_, isDescriptor := at.descriptor("fd/")
	return within(name, "/dev") || isDescriptor || at.rest == "comm" && at.process == t.process && !t.host.rules.MinimalProc
}

// openSpecial opens a file of /dev, /proc, /sys or the simulated part of /etc.
func (t *thread) openSpecial(name string, flags int) (*description, syscall.Errno) {
	at := t.procName(name)
	if fd, ok := at.descriptor("fd/"); ok {
		if d, open := at.process.descriptors[fd]; open {
			return d.description, 0
		}
		return nil, syscall.ENOENT
	}
	f, errno := t.specialFile(name, at, flags)
	return &description{file: f, flags: flags &^ syscall.O_CLOEXEC}, errno
}

func (t *thread) specialFile(name string, at procName, flags int) (file, syscall.Errno) {
	if isTerminalPath(name) {
		return t.terminalAt(name, flags)
	}
	if minor, ok := devices[name]; ok {
		return device{host: t.host, minor: minor}, 0
	}
	if content, ok := containerFiles[name]; ok && t.host.container() != nil {
		return &snapshot{path: name, content: []byte(content)}, 0
	}
	if name == "/dev" {
		return listingOf(name, []string{"null", "random", "urandom", "zero"}), 0
	}
	subject, known := procName{process: t.process}, name
	if at.process != nil {
		if f := at.open(name); f != nil {
			return f, 0
		}
		subject, known = at, path.Join("/proc/self", at.rest)
	}
	view := t.view(subject)
	content, errno := view.Read(known)
	if errno == 0 && at.rest == "comm" {
		return &nameFile{snapshot{path: name, content: content}, at.thread()}, 0
	}
	if errno != syscall.EISDIR {
		return &snapshot{path: name, content: content}, errno
	}
	entries, errno := view.List(known)
	var names []string
	for _, e := range entries {
		names = append(names, e.Name)
	}
	return listingOf(name, t.withProcessEntries(known, names)), errno
}

// The minor numbers of the memory devices.
const nullDevice, zeroDevice, randomDevice, urandomDevice = 3, 5, 8, 9

var devices = map[string]uint64{"/dev/null": nullDevice, "/dev/zero": zeroDevice, "/dev/random": randomDevice, "/dev/urandom": urandomDevice}

// device is a memory device.
type device struct {
	inert
	host  *host
	minor uint64
}

func (d device) read(b []byte) (int, syscall.Errno) {
	switch d.minor {
	case nullDevice:
		return 0, 0
	case zeroDevice:
		clear(b)
		return len(b), 0
	}
	return copy(b, d.host.randomBytes(len(b))), 0
}

func (d device) readAt(b []byte, _ int) (int, syscall.Errno)  { return d.read(b) }
func (device) seek(int, int) (int, syscall.Errno)             { return 0, 0 }
func (device) write(_ *thread, b []byte) (int, syscall.Errno) { return len(b), 0 }

func (d device) name() string {
	return "/dev/" + map[uint64]string{nullDevice: "null", zeroDevice: "zero", randomDevice: "random", urandomDevice: "urandom"}[d.minor]
}

func (d device) stat() syscall.Stat_t {
	st := statWithInode(syscall.S_IFCHR|0o666, d.minor)
	st.Rdev = 1<<8 | d.minor
	return st
}

// snapshot is a file whose content was made when it was opened. That of a directory is its records for getdents64.
type snapshot struct {
	inert
	path     string
	content  []byte
	position int
	isDir    bool
}

func listingOf(dir string, names []string) *snapshot {
	const header = 19 // inode, offset, length, type
	s := &snapshot{path: dir, isDir: true}
	for i, name := range append([]string{".", ".."}, names...) {
		record := make([]byte, (header+len(name)+8)&^7)
		binary.LittleEndian.PutUint64(record, uint64(i+1))
		binary.LittleEndian.PutUint64(record[8:], uint64(len(s.content)+len(record)))
		binary.LittleEndian.PutUint16(record[16:], uint16(len(record)))
		copy(record[header:], name)
		s.content = append(s.content, record...)
	}
	return s
}

func (s *snapshot) name() string { return s.path }

func (s *snapshot) stat() syscall.Stat_t {
	inode := firstSpecialInode + uint64(crc32.ChecksumIEEE([]byte(s.path)))
	if s.isDir {
		return statWithInode(syscall.S_IFDIR|0o555, inode)
	}
	st := statWithInode(syscall.S_IFREG|0o444, inode)
	if within(s.path, "/etc") {
		st.Size = int64(len(s.content))
	}
	return st
}

func (s *snapshot) read(b []byte) (int, syscall.Errno) {
	n, errno := s.readAt(b, s.position)
	s.position += n
	return n, errno
}

func (s *snapshot) readAt(b []byte, at int) (int, syscall.Errno) {
	if s.isDir {
		return 0, syscall.EISDIR
	}
	return copy(b, s.content[min(at, len(s.content)):]), 0
}

func (s *snapshot) seek(offset, whence int) (int, syscall.Errno) {
	offset += map[int]int{io.SeekCurrent: s.position, io.SeekEnd: len(s.content)}[whence]
	if offset < 0 {
		return 0, syscall.EINVAL
	}
	s.position = offset
	return offset, 0
}

func (s *snapshot) list(b []byte) (n int, errno syscall.Errno) {
	if !s.isDir {
		return 0, syscall.ENOTDIR
	}
	for s.position+18 < len(s.content) {
		size := int(binary.LittleEndian.Uint16(s.content[s.position+16:]))
		if size == 0 || n+size > len(b) {
			break
		}
		n += copy(b[n:n+size], s.content[s.position:])
		s.position += size
	}
	return n, 0
}
