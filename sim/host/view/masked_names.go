package view

import (
	"fmt"
	"hash/crc32"
	"os"
	"path"
	"strings"
)

// Programs look up directories that they never enter, as pytest does with all those beside a test. A replay needs their times,
// but users publish their plans, so a plan has a hash in place of such a name.

const maskPrefix = "#"

func masked(base string) string {
	return fmt.Sprintf("%s%08x", maskPrefix, crc32.ChecksumIEEE([]byte(base)))
}

// enteredDirs returns the simulated paths of the directories below which the run has seen something.
func (v *View) enteredDirs() map[string]bool {
	entered := map[string]bool{}
	for name := range v.seen {
		for dir := path.Dir(name); !entered[dir]; dir = path.Dir(dir) {
			entered[dir] = true
		}
	}
	return entered
}

// unmask returns the simulated path of the directory that a masked one stands for here. Any other is returned as it is.
func (v *View) unmask(name string) string {
	parent, base := path.Dir(name), path.Base(name)
	if !strings.HasPrefix(base, maskPrefix) {
		return name
	}
	entries, _ := os.ReadDir(v.Real(parent)) // the directory then counts as missing
	for _, e := range entries {
		if masked(e.Name()) == base {
			return path.Join(parent, e.Name())
		}
	}
	return name
}
