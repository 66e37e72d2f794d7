package simserver

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// The audits of a disk never write to it. They read it through these views.

// file is the content of a file. It is nil if the file is missing.
type file struct {
	name    string
	content []byte
}

// alteredDisk shows a directory in which some files are changed, added or missing.
type alteredDisk struct {
	*directory
	files []file
}

func (d *directory) with(files ...file) alteredDisk { return alteredDisk{d, files} }

func (d *directory) read(name string) []byte {
	content, _ := disk.Read(d, name)
	return content
}

// like returns the names that have a prefix.
func (d *directory) like(prefix string) []string {
	return slices.DeleteFunc(slices.Clone(d.names), func(name string) bool { return !strings.HasPrefix(name, prefix) })
}

func (a alteredDisk) find(name string) int {
	return slices.IndexFunc(a.files, func(f file) bool { return f.name == name })
}

// List implements disk.Reader.
func (a alteredDisk) List() ([]string, error) {
	names := slices.DeleteFunc(slices.Clone(a.names), func(name string) bool { return a.find(name) >= 0 })
	for _, f := range a.files {
		if f.content != nil {
			names = append(names, f.name)
		}
	}
	sorting.Values(names)
	return names, nil
}

// Size implements disk.Reader.
func (a alteredDisk) Size(name string) (int64, error) {
	if i := a.find(name); i >= 0 {
		return int64(len(a.files[i].content)), nil
	}
	return a.Reader.Size(name)
}

// ReadAt implements disk.Reader.
func (a alteredDisk) ReadAt(name string, b []byte, offset int64) (int, error) {
	if i := a.find(name); i >= 0 {
		return bytes.NewReader(a.files[i].content).ReadAt(b, offset)
	}
	return a.Reader.ReadAt(name, b, offset)
}

// alteration is a way to damage a file.
type alteration string

const (
	flipped     alteration = "flipped"
	cutShort    alteration = "cut short"
	missing     alteration = "missing"
	misdirected alteration = "replaced by another of its kind"
)

// damagedDisk shows a directory with one damaged file.
type damagedDisk struct {
	alteredDisk
	how alteration
	at  int
}

func (d *directory) damage(name string, key rng.Key) damagedDisk {
	kind, _, numbered := strings.Cut(name, ".")
	content, other := d.read(name), rng.Pick(key.Of("other"), d.like(kind)...)
	used := len(bytes.TrimRight(content, "\x00"))
	x := damagedDisk{how: rng.Pick(key.Of("how"), flipped, flipped, flipped, cutShort, missing, misdirected)}
	if x.at = int(key.Of("at").Below(uint64(min(used, rng.Pick(key.Of("near an end"), logHeader, used))))); key.Of("from the end").Chance(1, 2) {
		x.at = used - 1 - x.at
	}
	switch {
	case x.how == cutShort:
		content = content[:x.at]
	case x.how == missing && (numbered || name == "manifest"): // nothing records that the other files exist
		content = nil
	case x.how == misdirected && other != name:
		content = d.read(other)
	default:
		x.how = flipped
		content[x.at] ^= 1 << key.Of("bit").Below(8)
	}
	x.alteredDisk = d.with(file{name, content})
	return x
}

var errUnreadable = errors.New("input/output error")

// diskCall is a method of disk.Reader.
type diskCall int

const (
	listCall diskCall = iota
	sizeCall
	readCall
)

// failingDisk fails one call: the listing, the size of a file, or the read of one of its bytes.
type failingDisk struct {
	disk.Reader
	call diskCall
	name string
	at   int64
}

// List implements disk.Reader.
func (d failingDisk) List() ([]string, error) {
	if d.call == listCall {
		return nil, errUnreadable
	}
	return d.Reader.List()
}

// Size implements disk.Reader.
func (d failingDisk) Size(name string) (int64, error) {
	if d.call == sizeCall && name == d.name {
		return 0, errUnreadable
	}
	return d.Reader.Size(name)
}

// ReadAt implements disk.Reader.
func (d failingDisk) ReadAt(name string, b []byte, offset int64) (int, error) {
	if d.call == readCall && name == d.name && offset+int64(len(b)) > d.at {
		return 0, errUnreadable
	}
	return d.Reader.ReadAt(name, b, offset)
}
