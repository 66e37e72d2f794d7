package memwatch

import (
	"debug/elf"
	"go/ast"
	"go/parser"
	"go/token"
	"net/url"
	"os"
	"path"
	"runtime"
	"slices"
	"sort"
	"strings"
	"unsafe"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// variable is a package variable of the user's module.
type variable struct {
	*object
	name    string // "service.started"
	isTests bool   // a test file declares it
}

// statics is the writable memory of the program that is not on the heap.
type statics struct {
	variables []variable
	// unnamed has the values of composite literals, such as that of var v = &T{}. The linker gives them no symbols, so each ends
	// where the next known thing begins.
	unnamed objects
}

// readStatics returns nothing for a binary without symbols.
func readStatics(d *dump, r Roots) (s statics) {
	file, _ := os.Executable() // Open fails without one
	f, err := elf.Open(file)
	if err != nil {
		return s
	}
	defer f.Close()
	symbols, _ := f.Symbols()
	first := slices.IndexFunc(symbols, func(s elf.Symbol) bool { return s.Name == "runtime.data" })
	if first < 0 {
		return s
	}
	shift, slots := d.data.start-uintptr(symbols[first].Value), slices.Concat(d.data.slots, d.bss.slots)
	sorting.Values(slots)
	var named, sections objects
	for _, section := range f.Sections {
		if slices.Contains([]string{".data", ".bss", ".noptrdata", ".noptrbss"}, section.Name) {
			sections = append(sections, &object{start: uintptr(section.Addr) + shift, size: uintptr(section.Size)})
		}
	}
	ofTests := declaredIn(r.TestFiles)
	for _, symbol := range symbols {
		o := &object{start: uintptr(symbol.Value) + shift, size: uintptr(symbol.Size)}
		if o.size == 0 || sections.at(o.start) == nil {
			continue
		}
		named = append(named, o)
		if pkg, name := splitSymbol(symbol.Name); token.IsIdentifier(name) && !strings.HasPrefix(name, "goCover_") {
			isTests := pkg == r.Package+"_test" || pkg == r.Package && ofTests[name]
			if isTests || r.Module != "" && strings.HasPrefix(pkg+"/", r.Module+"/") {
				s.variables = append(s.variables, variable{o.with(slots), path.Base(pkg) + "." + name, isTests})
			}
		}
	}
	named.sort()
	s.unnamed = unnamedAmong(named, sections, slots)
	return s
}

// with gives an object its part of some sorted slots.
func (o *object) with(slots []uintptr) *object {
	from, _ := slices.BinarySearch(slots, o.start)
	to, _ := slices.BinarySearch(slots, o.start+o.size)
	o.slots = slots[from:to]
	return o
}

func unnamedAmong(named, sections objects, slots []uintptr) (all objects) {
	var starts []uintptr
	for _, slot := range slots {
		if to := wordAt(slot); sections.at(to) != nil && named.at(to) == nil {
			starts = append(starts, to)
		}
	}
	sorting.Values(starts)
	starts = slices.Compact(starts)
	for i, start := range starts {
		section := sections.at(start)
		end := section.start + section.size
		if i+1 < len(starts) {
			end = min(end, starts[i+1])
		}
		if k := sort.Search(len(named), func(k int) bool { return named[k].start > start }); k < len(named) {
			end = min(end, named[k].start)
		}
		all = append(all, (&object{start: start, size: end - start}).with(slots))
	}
	return all
}

// splitSymbol undoes the escape of a dot in the last element of an import path.
func splitSymbol(symbol string) (pkg, name string) {
	dir, last := path.Split(symbol)
	last, name, _ = strings.Cut(last, ".")
	if strings.Contains(last, "%") {
		last, _ = url.PathUnescape(last)
	}
	return dir + last, name
}

// declaredIn returns the names of the package variables of some files. A symbol does not say which file it is from.
func declaredIn(files []string) map[string]bool {
	names := map[string]bool{}
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil || strings.HasSuffix(file.Name.Name, "_test") {
			continue
		}
		for _, declaration := range file.Decls {
			if d, isGeneral := declaration.(*ast.GenDecl); isGeneral && d.Tok == token.VAR {
				for _, spec := range d.Specs {
					for _, name := range spec.(*ast.ValueSpec).Names {
						names[name.Name] = true
					}
				}
			}
		}
	}
	return names
}

// holdsStandIn reports whether a variable is an interface or a function whose code is in a test file.
func (v variable) holdsStandIn(d *dump) bool {
	const word, firstMethod = unsafe.Sizeof(uintptr(0)), 3 * unsafe.Sizeof(uintptr(0))
	var code uintptr
	switch {
	case v.size == 2*word && d.itabs[wordAt(v.start)]:
		code = wordAt(wordAt(v.start) + firstMethod)
	case v.size == word && len(v.slots) == 1 && d.heap.at(wordAt(v.start)) != nil:
		code = wordAt(wordAt(v.start) &^ (word - 1))
	}
	f := runtime.FuncForPC(code)
	if f == nil {
		return false
	}
	file, _ := f.FileLine(code)
	return strings.HasSuffix(file, "_test.go")
}
