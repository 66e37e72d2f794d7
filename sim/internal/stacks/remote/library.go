package remote

import (
	"debug/elf"
	"path"
	"strconv"
	"strings"
)

// Library is a mapped ELF file.
type Library struct {
	Name    string            // without its directory
	Symbols map[string]uint64 // the addresses of those that it exports
	Size    uint64            // of the symbol by which it was found
}

// FindLibrary returns the first mapped file that has the text in its name and exports the symbol, or nil. Maps is the content
// of /proc/PID/maps.
func FindLibrary(maps, text, symbol string) *Library {
	for line := range strings.Lines(maps) {
		fields, slash := strings.Fields(line), strings.IndexByte(line, '/')
		if slash < 0 || len(fields) < 6 || strings.Trim(fields[2], "0") != "" {
			continue
		}
		file := strings.TrimSpace(line[slash:])
		if !strings.Contains(path.Base(file), text) {
			continue
		}
		from, _, _ := strings.Cut(line, "-")
		start, _ := strconv.ParseUint(from, 16, 64) // the kernel has written it
		if l := readLibrary(file, start, symbol); l.Symbols[symbol] != 0 {
			return l
		}
	}
	return nil
}

// readLibrary finds no symbols in a file that cannot be read.
func readLibrary(name string, start uint64, symbol string) *Library {
	l := &Library{Name: path.Base(name), Symbols: map[string]uint64{}}
	file, err := elf.Open(name)
	if err != nil {
		return l
	}
	defer file.Close()
	if file.Type != elf.ET_DYN {
		start = 0
	}
	exported, _ := file.DynamicSymbols()
	for _, s := range exported {
		if s.Section != elf.SHN_UNDEF {
			l.Symbols[s.Name] = start + s.Value
		}
		if s.Name == symbol {
			l.Size = s.Size
		}
	}
	return l
}
