package memwatch

import "unsafe"

// copied is the first content of an object. Its methods are hidden from the race detector, which cannot know that all guests are blocked.
type copied struct {
	at       unsafe.Pointer
	content  []byte
	pointers []copiedPointer // in the order of their offsets; they keep their targets alive
}

type copiedPointer struct {
	offset int
	value  unsafe.Pointer
}

//go:norace
//go:nocheckptr
func copyOf(objects []*object) (all []copied) {
	for _, o := range objects {
		c := copied{at: pointer(o.start), content: make([]byte, o.size)}
		for i := range c.content { // the runtime would report copy to the detector
			c.content[i] = *(*byte)(unsafe.Add(c.at, i))
		}
		for _, slot := range o.slots {
			c.pointers = append(c.pointers, copiedPointer{int(slot - o.start), *(*unsafe.Pointer)(pointer(slot))})
		}
		all = append(all, c)
	}
	return all
}

//go:norace
//go:nocheckptr
func (c copied) differs() bool {
	return unsafe.String((*byte)(c.at), len(c.content)) != unsafe.String(unsafe.SliceData(c.content), len(c.content))
}

// restore assigns the pointers as such, because the collector must see those writes. The bytes then have nothing to add there.
//
//go:norace
//go:nocheckptr
func (c copied) restore() {
	for _, p := range c.pointers {
		*(*unsafe.Pointer)(unsafe.Add(c.at, p.offset)) = p.value
	}
	for i, b := range c.content {
		*(*byte)(unsafe.Add(c.at, i)) = b
	}
}
