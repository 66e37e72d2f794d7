package memwatch

import (
	"log"
	"sync"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// called makes a closure escape, as a hunt does.
func called(t *testing.T, program func()) outcome.Memory {
	w, err := Start(Roots{Programs: []unsafe.Pointer{Closure(program)}, Tests: []unsafe.Pointer{unsafe.Pointer(t)}})
	require.NoError(t, err)
	require.False(t, w.Changes().Captured, "before the program has run")
	program()
	return w.Changes()
}

type table[K comparable] struct{ rows sync.Map }

func TestAChangeBehindACapturedVariableIsSeen(t *testing.T) {
	db, ids, errs, count := &table[string]{}, map[int]bool{1: true}, make(chan error, 1), 0
	for name, program := range map[string]func(){
		"a stand-in": func() { db.rows.Store("row", true) },
		"a map":      func() { ids[1] = false },
		"a channel":  func() { errs <- nil },
		"a number":   func() { count++ },
	} {
		require.True(t, called(t, program).Captured, name)
	}
}

func TestReadingLockingAndLoggingChangeNothing(t *testing.T) {
	var mu sync.Mutex
	limits, logger := map[string]int{"jobs": 3}, log.Default()
	defer logger.SetPrefix("")
	changes := called(t, func() {
		mu.Lock()
		defer mu.Unlock()
		logger.SetPrefix("of a library")
		t.Log(limits["jobs"])
	})
	require.Equal(t, outcome.Memory{ReachesTest: true}, changes)
}

func TestASymbolNamesItsPackage(t *testing.T) {
	pkg, name := splitSymbol("example.org/a.b/yaml%2ev3.defaults")
	require.Equal(t, []string{"example.org/a.b/yaml.v3", "defaults"}, []string{pkg, name})
}
