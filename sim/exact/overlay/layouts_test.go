package overlay

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// mirrors are our types that have the layout of a type of the standard library. Each field that we use is paired with
// the one that it stands for.
var mirrors = []struct {
	file   string
	fields map[string]string
}{
	{"sim/internal/bubbleclock/runtime.go", map[string]string{
		"timer.isFake":           "runtime timeTimer.isFake",
		"timer.when":             "runtime timeTimer.when",
		"timer.period":           "runtime timeTimer.period",
		"timer.heap":             "runtime timeTimer.ts",
		"timers.minWhenHeap":     "runtime timers.minWhenHeap",
		"timers.minWhenModified": "runtime timers.minWhenModified",
		"bubble.timers":          "runtime synctestBubble.timers",
		"bubble.now":             "runtime synctestBubble.now",
		"bubble.total":           "runtime synctestBubble.total",
		"bubble.running":         "runtime synctestBubble.running",
		"bubble.active":          "runtime synctestBubble.active",
	}},
	{"hunt/codecov/memory.go", map[string]string{
		"counterSection.first": "internal/coverage/rtcov CovCounterBlob.Counters",
		"counterSection.words": "internal/coverage/rtcov CovCounterBlob.Len",
	}},
}

// offsets are the fields whose offsets our code has as numbers. The first group of a pattern is that number.
var offsets = []struct{ file, pattern, field string }{
	{"sim/host/trap/internal/child/internal/arch/self_linux_amd64.s", `#define g_m (\d+)`, "runtime g.m"},
	{"sim/host/trap/internal/child/internal/arch/self_linux_arm64.s", `#define g_m (\d+)`, "runtime g.m"},
	{limitsFile, `RWMutexLock:\s+return semaphore - (\d+)`, "sync RWMutex.writerSem"},
	{limitsFile, `RWMutexRLock:\s+return semaphore - (\d+)`, "sync RWMutex.readerSem"},
	{limitsFile, `}\s+return semaphore - (\d+)`, "internal/sync Mutex.sema"},
}

const limitsFile = "sim/exact/overlay/added/runtime/zoobreak_limits.go.txt"

// place is where a field is in its outermost structure, in bytes.
type place struct{ offset, size int64 }

// placeIn takes "Type.field". The field may be promoted from an embedded structure.
func placeIn(pkg *types.Package, field string) (p place, err error) {
	typeName, name, _ := strings.Cut(field, ".")
	outer := pkg.Scope().Lookup(typeName)
	if outer == nil {
		return p, fmt.Errorf("%s has no type %s", pkg.Name(), typeName)
	}
	found, steps, _ := types.LookupFieldOrMethod(outer.Type(), false, pkg, name)
	if _, isField := found.(*types.Var); !isField {
		return p, fmt.Errorf("%s has no field %s", pkg.Name(), field)
	}
	within := outer.Type()
	for _, i := range steps {
		var fields []*types.Var
		for f := range within.Underlying().(*types.Struct).Fields() {
			fields = append(fields, f)
		}
		p.offset += amd64.Offsetsof(fields)[i]
		within = fields[i].Type()
	}
	p.size = amd64.Sizeof(within)
	return p, nil
}

// place takes "import/path Type.field".
func (l *library) place(field string) (place, error) {
	path, field, _ := strings.Cut(field, " ")
	pkg, err := l.Import(path)
	if err != nil {
		return place{}, err
	}
	return placeIn(pkg, field)
}

// ourFile type-checks one of our files, whatever its build constraint says.
func (l *library) ourFile(t *testing.T, name string) *types.Package {
	file, err := parser.ParseFile(l.fset, filepath.Join(repository, name), nil, parser.SkipObjectResolution)
	require.NoError(t, err)
	config := types.Config{Importer: l, Sizes: amd64, IgnoreFuncBodies: true}
	pkg, err := config.Check(name, l.fset, []*ast.File{file}, nil)
	require.NoError(t, err)
	return pkg
}

func movedMirrors(t *testing.T, l *library) (moved []string) {
	for _, m := range mirrors {
		pkg := l.ourFile(t, m.file)
		for field, original := range m.fields {
			ours, err := placeIn(pkg, field)
			require.NoError(t, err)
			if theirs, err := l.place(original); err != nil {
				moved = append(moved, fmt.Sprintf("%s: %v", m.file, err))
			} else if ours != theirs {
				moved = append(moved, fmt.Sprintf("%s: %s has %+v, but %s has %+v", m.file, field, ours, original, theirs))
			}
		}
	}
	return moved
}

func movedOffsets(t *testing.T, l *library) (moved []string) {
	for _, o := range offsets {
		source, err := os.ReadFile(filepath.Join(repository, o.file))
		require.NoError(t, err)
		match := regexp.MustCompile(o.pattern).FindSubmatch(source)
		require.NotNil(t, match, "%s lacks %s", o.file, o.pattern)
		if theirs, err := l.place(o.field); err != nil {
			moved = append(moved, fmt.Sprintf("%s: %v", o.file, err))
		} else if ours := string(match[1]); ours != strconv.FormatInt(theirs.offset, 10) {
			moved = append(moved, fmt.Sprintf("%s: the offset of %s is %d, not %s", o.file, o.field, theirs.offset, ours))
		}
	}
	return moved
}

func TestPortThePinnedLayoutsHold(t *testing.T) {
	l := newLibrary(originals(t), nil)
	report(t, "layouts that differ", append(movedMirrors(t, l), movedOffsets(t, l)...))
}

func TestAMovedFieldIsNamed(t *testing.T) {
	dir, files := originals(t), map[string][]byte{}
	for _, h := range []hunk{
		{file: "runtime/runtime2.go", old: "type g struct {", new: "type g struct {\n\tadded uintptr"},
		{file: "runtime/synctest.go", old: "type synctestBubble struct {", new: "type synctestBubble struct {\n\tadded uintptr"},
		{file: "internal/coverage/rtcov/rtcov.go", old: "Counters *", new: "Renamed *", every: true},
	} {
		require.NoError(t, h.applyTo(files, dir))
	}
	l := newLibrary(dir, files)
	require.Equal(t, []string{
		"sim/host/trap/internal/child/internal/arch/self_linux_amd64.s: the offset of runtime g.m is 56, not 48",
		"sim/host/trap/internal/child/internal/arch/self_linux_arm64.s: the offset of runtime g.m is 56, not 48",
	}, movedOffsets(t, l))
	moved := strings.Join(movedMirrors(t, l), "\n")
	require.Contains(t, moved, "but runtime synctestBubble.now has")
	require.Contains(t, moved, "rtcov has no field CovCounterBlob.Counters")
	require.NotContains(t, moved, "timeTimer")
}
