//go:build zoobreak_exact

package exact_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	crand "crypto/rand"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand"
	randv2 "math/rand/v2"
	"os"
	"reflect"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/guest"
)

// programOnly is set, to a key of stateful, for a process that prints the digests of that program.
const programOnly = "ZOOBREAK_TEST_PROGRAM"

// Package-level state of the kinds that libraries keep.
var (
	cache struct {
		sync.Mutex
		once    sync.Once
		entries map[int]map[int]bool
	}
	timers     = sync.Pool{New: func() any { return time.NewTimer(time.Hour) }}
	counters   = sync.Pool{New: func() any { return new(int) }}
	registry   = numbered(100)
	registered = slices.Collect(maps.Keys(registry))
	seeded     = rand.New(rand.NewSource(time.Now().UnixNano()))
	seededV2   = randv2.New(randv2.NewPCG(randv2.Uint64(), 1))
)

func numbered(n int) map[string]int {
	m := map[string]int{}
	for i := range n {
		m[fmt.Sprint(i)] = i
	}
	return m
}

// fillCache makes maps, iterates over them and locks mutexes, in the first run of a process only.
func fillCache() {
	cache.once.Do(func() {
		cache.entries = map[int]map[int]bool{}
		for i := range 20 {
			cache.Lock()
			cache.entries[i] = map[int]bool{i: true}
			for range cache.entries[i] {
			}
			cache.Unlock()
		}
	})
	type message struct{ Text string }
	if _, err := json.Marshal(message{"x"}); err != nil {
		panic(err)
	}
}

// table is a cache in the heap, with a mutex that a miss locks and a hit does not.
type table struct {
	mu      sync.Mutex
	entries sync.Map
}

func (t *table) get(key int) {
	if _, ok := t.entries.Load(key); !ok {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.entries.Store(key, true)
	}
}

// The variables of a package can be laid out by the compiler. These tables cannot.
var (
	initTables = make([]table, len(registry))
	lazyTable  = sync.OnceValue(func() *table {
		done := make(chan bool, 1)
		for range 20 {
			done <- true
			<-done
		}
		return new(table)
	})
)

// racing runs firstUse on several goroutines, and logs the order in which they pass their preemption points.
func racing(firstUse func(i int)) func(p *guest.Process) {
	return func(p *guest.Process) {
		var all sync.WaitGroup
		for g := range 3 {
			all.Go(func() {
				for i := range 20 {
					firstUse(i)
					p.Printf("%d", g)
				}
			})
		}
		all.Wait()
	}
}

// stateful programs log something that would differ between processes, or between the first run of a process
// and later ones, on a runtime with a single random stream.
var stateful = map[string]func(p *guest.Process){
	"cache": func(p *guest.Process) {
		var all sync.WaitGroup
		for i := range 3 {
			all.Go(func() {
				fillCache()
				p.Printf("%d: %d %d %v", i, rand.Int(), randv2.Int(), slices.Collect(maps.Keys(numbered(20))))
			})
		}
		all.Wait()
		(&work{p: p, seen: map[string]int{}}).worker(0)
	},
	"cache made by init": racing(func(i int) { initTables[7].get(i) }),
	"cache made by Once": racing(func(i int) { lazyTable().get(i) }),
	"gob": racing(func(i int) {
		if err := gob.NewEncoder(io.Discard).EncodeValue(reflect.New(reflect.ArrayOf(i+1, reflect.TypeFor[string]()))); err != nil {
			panic(err)
		}
	}),
	"identity": func(p *guest.Process) {
		host, err := os.Hostname()
		if host != p.Host() || err != nil {
			panic(fmt.Sprint(host, err))
		}
		p.Printf("%d", os.Getpid())
	},
	"pools": func(p *guest.Process) {
		timer, n := timers.Get().(*time.Timer), counters.Get().(*int)
		timer.Reset(time.Second)
		<-timer.C
		*n++
		p.Printf("%d", *n)
		timers.Put(timer)
		counters.Put(n)
	},
	"package-level map": func(p *guest.Process) { p.Printf("%v %v", slices.Collect(maps.Keys(registry)), registered) },
	"generators":        func(p *guest.Process) { p.Printf("%d %d", seeded.Int(), seededV2.Int()) },
	"addresses":         func(p *guest.Process) { p.Printf("%p %v %d", new(int), make(chan int), rand.Int()) },
	"keys": func(p *guest.Process) {
		key, err := ecdsa.GenerateKey(elliptic.P256(), crand.Reader)
		if err != nil {
			panic(err)
		}
		b, err := key.Bytes()
		p.Printf("%x %v", b, err)
	},
	"pointer keys": func(p *guest.Process) {
		type pair struct {
			name string
			p    *int
		}
		pointers, pairs, boxed, shared := map[*int]int{}, map[pair]int{}, map[any]int{}, sync.Map{}
		for i := range 1500 {
			pointers[&i], pairs[pair{"x", &i}], boxed[make(chan int)] = i, i, i
			shared.Store(&i, i)
		}
		p.Printf("%v %v %v", slices.Collect(maps.Values(pointers)), slices.Collect(maps.Values(pairs)), slices.Collect(maps.Values(boxed)))
		for _, i := range shared.Range {
			p.Printf("%d", i)
		}
	},
}

// digestsOf runs a stateful program once under each policy, starting with the one at index first.
func digestsOf(name string, first int) []string {
	s := calm(2, stateful[name])
	digests := make([]string, len(guest.Policies))
	for i := range digests {
		i = (first + i) % len(digests)
		p := s.Draw(1)
		p.Schedule = guest.Schedule{Policy: guest.Policies[i], Seed: 1}
		digests[i] = digestOf(s, p)
	}
	return digests
}

func printProgram() {
	var name string
	var first int
	fmt.Sscanf(os.Getenv(programOnly), "%d %q", &first, &name)
	fmt.Print(digestsOf(name, first))
}

// Each policy has its turn as the first run of a process.
func TestPackageStateChangesNoRun(t *testing.T) {
	for name := range stateful {
		t.Run(name, func(t *testing.T) {
			want := fmt.Sprint(digestsOf(name, 0))
			for first := range guest.Policies {
				require.Equal(t, want, child(t, fmt.Sprintf("%s=%d %q", programOnly, first, name), 1), "first: %s", guest.Policies[first])
			}
		})
	}
}

// Determinism must not cost variety: seeds, guests and repeated iterations still get different orders.
func TestMapOrderVaries(t *testing.T) {
	orders := map[string]bool{}
	s := calm(2, func(*guest.Process) {
		names, pointers := numbered(200), map[*int]int{}
		for i := range 20 {
			pointers[&i] = i
		}
		for range 2 {
			orders[fmt.Sprint(slices.Collect(maps.Values(names)))] = true
			orders[fmt.Sprint(slices.Collect(maps.Values(pointers)))] = true
		}
	})
	for seed := range uint64(3) {
		digestOf(s, s.Draw(seed))
	}
	require.Len(t, orders, 3*2*2*2)
}

// A map with pointer keys is iterated from a snapshot, which must keep the guarantees of the language.
func TestIterationOverPointerKeysSeesChanges(t *testing.T) {
	var visited, reflected []int
	s := calm(1, func(*guest.Process) {
		m, keys := map[*int]int{}, []*int{}
		for i := range 100 {
			m[&i], keys = -1, append(keys, &i)
		}
		for key, value := range m {
			if value >= 0 {
				visited = append(visited, value)
				continue
			}
			for i, k := range keys { // in the first round only
				if m[k] = i; i >= 50 || k == key {
					delete(m, k)
				}
			}
		}
		for it := reflect.ValueOf(m).MapRange(); it.Next(); {
			reflected = append(reflected, int(it.Value().Int()))
		}
	})
	digestOf(s, s.Draw(1))
	require.InDelta(t, 49.5, len(visited), 0.5)
	require.Less(t, slices.Max(visited), 50)
	require.ElementsMatch(t, visited, reflected)
}

// A generator that a guest seeds itself gives the sequence of that seed.
func TestAGuestsOwnGeneratorKeepsItsSequence(t *testing.T) {
	draw := func() [2]int { return [2]int{rand.New(rand.NewSource(7)).Int(), randv2.New(randv2.NewPCG(7, 7)).Int()} }
	var got [2]int
	s := calm(1, func(*guest.Process) { got = draw() })
	digestOf(s, s.Draw(1))
	require.Equal(t, draw(), got)
}
