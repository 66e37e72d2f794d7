package simdisk

import (
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/disk/crashmodel"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// PowerOff leaves what a real disk may leave, by the rules of disk/crashmodel. The choice is keyed, so that a
// replay makes the same one. It returns how many changes of names and bytes were lost.
func (d *Disk) PowerOff(key rng.Key) (lost int) {
	d.Kill()
	n := crashmodel.SurvivingNames(key, len(d.changes))
	lost = len(d.changes) - n
	names := d.after(n)
	for _, name := range slices.Sorted(maps.Keys(names)) {
		lost += names[name].crash(key.Of(name))
	}
	d.directory = directory{names: names, durable: maps.Clone(names)}
	return lost
}

// crash makes the file what is on the platter, and returns how many bytes that changes.
func (f *file) crash(key rng.Key) (lost int) {
	if f.platter.Durable(f.size) {
		return 0
	}
	left := f.on(f.platter.Choose(key, f.content))
	lost = differing(f.bytes(), left)
	*f = *newFile(f.sector, f.life, left)
	return lost
}

func differing(a, b []byte) (n int) {
	common := min(len(a), len(b))
	for i := range common {
		if a[i] != b[i] {
			n++
		}
	}
	return n + len(a) + len(b) - 2*common
}

// on returns the bytes that the file then has.
func (f *file) on(c crashmodel.Choice) []byte {
	b := make([]byte, c.Size)
	copy(b, f.data)
	for sector, content := range c.Sectors { //tidy:order-free each writes to its own place
		if at := sector * f.sector; at < c.Size {
			clear(b[at:min(at+f.sector, c.Size)])
			copy(b[at:], content)
		}
	}
	return b
}
