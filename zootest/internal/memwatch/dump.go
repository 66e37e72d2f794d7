package memwatch

import (
	"bytes"
	"encoding/binary"
	"errors"
	"os"
	"runtime/debug"
	"sort"
	"unsafe"
)

// object is a piece of memory that is allocated as one: on the heap, or as a variable.
type object struct {
	start, size uintptr
	slots       []uintptr // the addresses of its pointers
}

func (o *object) has(address uintptr) bool { return o.start <= address && address < o.start+o.size }

// objects are sorted by address.
type objects []*object

func (all objects) at(address uintptr) *object {
	i := sort.Search(len(all), func(i int) bool { return all[i].start+all[i].size > address })
	if i < len(all) && all[i].has(address) {
		return all[i]
	}
	return nil
}

func (all objects) sort() {
	sort.Slice(all, func(i, k int) bool { return all[i].start < all[k].start })
}

// dump is what debug.WriteHeapDump tells.
type dump struct {
	heap      objects
	data, bss object
	runtime   []uintptr        // goroutines and threads
	itabs     map[uintptr]bool // the method tables of interface values
}

const (
	dumpHeader = "go1.7 heap dump\n"

	tagObject, tagGoroutine, tagItab, tagThread, tagData, tagBSS = 1, 4, 8, 9, 12, 13
)

// layouts has the fields of each kind of record that precedes the variables: n is a number, s a string, and p a list of pointers.
var layouts = map[uint64]string{
	tagObject: "nsp", 3: "nnsn", tagGoroutine: "nnnnnnnnsnnnn", 5: "nnnsnnnsp", 6: "nnnnssn", tagItab: "nn", tagThread: "nnn",
	tagData: "nsp", tagBSS: "nsp", 14: "nnnnnnn", 15: "nnnnnn",
}

var errUnknownDump = errors.New("this release of Go writes a heap dump of an unknown form")

func takeDump() (*dump, error) {
	f, err := os.CreateTemp("", "zoobreak-heap-")
	if err != nil {
		return nil, err
	}
	defer os.Remove(f.Name())
	defer f.Close()
	debug.WriteHeapDump(f.Fd())
	text, err := os.ReadFile(f.Name())
	if err != nil {
		return nil, err
	}
	return parseDump(text)
}

func parseDump(text []byte) (*dump, error) {
	rest, isKnown := bytes.CutPrefix(text, []byte(dumpHeader))
	d, r := &dump{itabs: map[uintptr]bool{}}, reader{rest}
	for isKnown && len(r.rest) > 0 {
		tag := r.number()
		layout := layouts[tag]
		isKnown = layout != ""
		switch o := r.record(layout); tag {
		case tagObject:
			d.heap = append(d.heap, o)
		case tagGoroutine, tagThread:
			d.runtime = append(d.runtime, o.start)
		case tagItab:
			d.itabs[o.start] = true
		case tagData:
			d.data = *o
		case tagBSS:
			d.bss = *o
			d.heap.sort()
			return d, nil
		}
	}
	return nil, errUnknownDump
}

type reader struct{ rest []byte }

func (r *reader) number() uint64 {
	n, size := binary.Uvarint(r.rest)
	r.skip(uint64(max(size, 1)))
	return n
}

func (r *reader) skip(n uint64) { r.rest = r.rest[min(n, uint64(len(r.rest))):] }

// record returns the first number as an address, and the length of the last string as a size.
func (r *reader) record(layout string) *object {
	o := new(object)
	for i, field := range layout {
		switch n := r.number(); {
		case field == 's':
			o.size = uintptr(n)
			r.skip(n)
		case field == 'p':
			for ; n != 0; n = r.number() { // the kind of the field
				o.slots = append(o.slots, o.start+uintptr(r.number()))
			}
		case i == 0:
			o.start = uintptr(n)
		}
	}
	return o
}

// pointer converts the address of memory that the collector cannot have freed.
//
//go:nocheckptr
func pointer(address uintptr) unsafe.Pointer { return *(*unsafe.Pointer)(unsafe.Pointer(&address)) }

//go:norace
//go:nocheckptr
func wordAt(address uintptr) uintptr { return *(*uintptr)(pointer(address)) }
