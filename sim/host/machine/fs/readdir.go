package fs

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"
	"syscall"
)

// Getdents is getdents64: it fills b with linux_dirent64 records. As on ext4, their order is that of a
// keyed hash of the names, so it is the same at each reading and differs between seeds. The names of the Lower
// come first, in its order: a JVM's class-data archive is valid only for the order of jars that it was made with.
func (f *File) Getdents(b []byte) (filled int, errno syscall.Errno) {
	const header = 19 // inode, offset, length, type
	switch {
	case f.flags&PathOnly != 0:
		return 0, syscall.EBADF
	case f.node.kind != directory:
		return 0, syscall.ENOTDIR
	case f.node.links == 0:
		return 0, syscall.ENOENT
	case f.offset == 0 || f.listing == nil:
		f.listing = f.mount.disk.list(f.node)
	}
	for ; f.offset < len(f.listing); f.offset++ {
		e := f.listing[f.offset]
		number, fileType := f.node.describe(e)
		if number == 0 {
			continue
		}
		size := (header + len(e.Name) + 1 + 7) &^ 7
		if filled+size > len(b) {
			if filled == 0 {
				return 0, syscall.EINVAL
			}
			break
		}
		record := b[filled : filled+size]
		clear(record)
		binary.LittleEndian.PutUint64(record, number)
		binary.LittleEndian.PutUint64(record[8:], uint64(f.offset+1))
		binary.LittleEndian.PutUint16(record[16:], uint16(size))
		record[18] = byte(fileType >> 12)
		copy(record[header:], e.Name)
		filled += size
	}
	return filled, 0
}

// describe returns the inode number and the type that a listed name has now, or 0. It looks nothing up in the Lower.
func (dir *node) describe(e Name) (number uint64, fileType uint32) {
	n := dir.entries[e.Name]
	switch _, looked := dir.looked[e.Name]; {
	case e.Name == ".":
		n = dir
	case e.Name == "..":
		n = dir.parent
	case n == nil && (looked || e.Type == 0):
		return 0, 0
	case n == nil:
		return numberOf(dir.originOf(e.Name)), e.Type
	}
	return n.number, n.fileType()
}

func (d *Disk) list(dir *node) []Name {
	var lower []Name
	if dir.origin != "" {
		lower = d.lower.List(dir.origin)
	}
	own := map[string]bool{}
	for name, n := range dir.entries { //tidy:order-free it goes into a map again
		if dir.origin == "" || n.origin != dir.originOf(name) { // it must not matter which names have been looked up
			own[name] = true
		}
	}
	all := append([]Name{{Name: "."}, {Name: ".."}}, lower...)
	for _, e := range lower {
		delete(own, e.Name)
	}
	names := slices.Sorted(maps.Keys(own))
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(d.config.Key.Of(a), d.config.Key.Of(b)) })
	for _, name := range names {
		all = append(all, Name{Name: name})
	}
	return all
}
