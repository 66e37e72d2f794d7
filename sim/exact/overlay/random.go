package overlay

import (
	_ "embed"
	"slices"
	"strings"
)

var (
	//go:embed random.go.txt
	streams string
	//go:embed maps.go.txt
	mapOrder string
	//go:embed syncmap.go.txt
	syncMapOrder string
	//go:embed sync.go.txt
	pools string
)

const mathRand = `package rand

import _ "unsafe" // for linkname

//go:linkname exactProcess runtime.exactCurrent
func exactProcess() int32

//go:linkname exactOn runtime.exactOn
func exactOn() bool

func (g *exactGenerators) Load() *Rand { return g[exactProcess()].Load() }

func (g *exactGenerators) CompareAndSwap(old, r *Rand) bool {
	return g[exactProcess()].CompareAndSwap(old, r)
}

// exactForget undoes the calls of Seed that processes have made.
//
//go:linkname exactForget
func exactForget() {
	for i := range globalRandGenerator[1:] {
		globalRandGenerator[1+i].Store(nil)
	}
}
`

const mathRandV2 = `package rand

import _ "unsafe" // for linkname

//go:linkname exactProcess runtime.exactCurrent
func exactProcess() int32

//go:linkname exactOn runtime.exactOn
func exactOn() bool

// exactShared is a source from before the run. Guests draw from their own streams instead.
type exactShared struct{ Source }

func (s exactShared) Uint64() uint64 {
	if exactProcess() != 0 {
		return runtime_rand()
	}
	return s.Source.Uint64()
}
`

const sysRand = `package sysrand

import _ "unsafe" // for linkname

//go:linkname exactCryptoRand runtime.exactCryptoRand
//go:noescape
func exactCryptoRand(b []byte) bool
`

// randomEdits give each use of randomness that a program can observe its own stream.
var randomEdits = slices.Concat(streamEdits, selectEdits, generatorEdits, mapEdits, poolEdits)

var streamEdits = []edit{
	after("runtime/rand.go", "func rand() uint64 {\n", "\tif exactOn() {\n\t\treturn exactFrom(exactStreamOther)\n\t}\n"),
	after("runtime/rand.go", "func legacy_fastrand() uint32 {\n", "\tif exactOn() {\n\t\treturn uint32(exactMathRand())\n\t}\n"),
	after("runtime/rand.go", "func legacy_fastrandn(n uint32) uint32 {\n", "\tif exactOn() {\n\t\treturn uint32(exactMathRand() >> 32 * uint64(n) >> 32)\n\t}\n"),
	after("runtime/rand.go", "func legacy_fastrand64() uint64 {\n", "\tif exactOn() {\n\t\treturn exactMathRand()\n\t}\n"),
	once("runtime/select.go", "cheaprandn(uint32(norder + 1))", "exactSelectRand(uint32(norder + 1))"),
	once("runtime/time.go", "t.rand = cheaprand()", "t.rand = exactTimerRand()"),
	drawsFrom("math/rand/rand.go", "exactMathRand"),
	drawsFrom("math/rand/v2/rand.go", "exactMathRand"),
	drawsFrom("os/tempfile.go", "exactNameRand"),
	drawsFrom("net/dnsclient.go", "exactNameRand"),
	drawsFrom("hash/maphash/maphash.go", "exactNameRand").orIn("hash/maphash/maphash_runtime.go"),
	after("crypto/internal/sysrand/rand.go", "func Read(b []byte) {\n", "\tif exactCryptoRand(b) {\n\t\treturn\n\t}\n"),

	// The runtime's own draws take nothing from a stream: it starts threads at any time, and shuffles
	// its run queues under the race detector.
	after("runtime/rand.go", "func randn(n uint32) uint32 {\n", "\tif exactOn() {\n\t\treturn cheaprandn(n)\n\t}\n"),
	{file: "runtime/rand.go", forms: []form{
		{"mp.cheaprand = uint32(rand())\n\tmp.cheaprand64 = rand()", "mp.cheaprand = uint32(bootstrapRand())\n\tmp.cheaprand64 = bootstrapRand()"},
		{"mp.cheaprand = rand()", "mp.cheaprand = bootstrapRand()"}, // before 1.27
	}},
}

// selectEdits keep addresses out of the order of timers. A select adds its timers to the heap in the order in which it
// locks their channels, and that decides which draw each gets, and when stopped timers leave the heap.
var selectEdits = []edit{
	after("runtime/time.go", "type timer struct {\n", "\texactKey uintptr // see exactTimerKey\n"),
	after("runtime/time.go", "\tif bubble := getg().bubble; bubble != nil {\n\t\tt.isFake = true\n", "\t\tt.exactKey = exactTimerKey()\n"),
	prologue("runtime/select.go", "(c *hchan) sortkey() uintptr", "if t := c.timer; t != nil && t.exactKey != 0 { return t.exactKey }"),
}

// drawsFrom makes a package call another function of the runtime in place of rand.
func drawsFrom(file, function string) edit {
	return once(file, "//go:linkname runtime_rand runtime.rand\n", "//go:linkname runtime_rand runtime."+function+"\n")
}

// generatorEdits are for generators that outlive a run. Many libraries seed one from the wall clock when their
// package is initialized; a guest that uses such a generator draws from its own stream instead.
var generatorEdits = []edit{
	once("math/rand/rand.go", "var globalRandGenerator atomic.Pointer[Rand]\n", "var globalRandGenerator exactGenerators\n\n// exactGenerators has one generator for each process, and one for all other code.\ntype exactGenerators [128]atomic.Pointer[Rand]\n"),
	after("math/rand/rng.go", "type rngSource struct {\n", "\texactShared bool // seeded outside a run\n"),
	after("math/rand/rng.go", "func (rng *rngSource) Seed(seed int64) {\n", "\trng.exactShared = !exactOn()\n"),
	after("math/rand/rng.go", "func (rng *rngSource) Uint64() uint64 {\n", "\tif rng.exactShared && exactProcess() != 0 {\n\t\treturn runtime_rand()\n\t}\n"),
	after("math/rand/v2/rand.go", "func New(src Source) *Rand {\n", "\tif !exactOn() {\n\t\tsrc = exactShared{src}\n\t}\n"),
}

const mapsDir = "internal/runtime/maps/"

var mapEdits = []edit{
	edit{file: mapsDir + "runtime_alg.go", all: true, forms: []form{
		{"= bootstrapRand()", "= exactHashKey(i)"}, {"= uintptr(bootstrapRand())", "= uintptr(exactHashKey(i))"},
	}}.orIn("runtime/alg.go"), // before 1.27
	once("runtime/rand.go", "func maps_rand() uint64 {\n\treturn rand()\n", "func maps_rand() uint64 {\n\treturn 0 // see exactMapSeed and exactMapOffset\n"),
	beforeAssign("runtime", "", "unsafe.Pointer", "m.exactAssign(typ.Key, typ.Hasher, key)"),
	beforeAssign("runtime_fast32", "_fast32", "uint32", "m.exactSeed()"),
	beforeAssign("runtime_fast32", "_fast32ptr", "unsafe.Pointer", "m.exactAssignPointer(typ.Key, typ.Hasher, key)"),
	beforeAssign("runtime_fast64", "_fast64", "uint64", "m.exactSeed()"),
	beforeAssign("runtime_fast64", "_fast64ptr", "unsafe.Pointer", "m.exactAssignPointer(typ.Key, typ.Hasher, key)"),
	beforeAssign("runtime_faststr", "_faststr", "string", "m.exactSeed()"),
	after(mapsDir+"table.go", "\tit.clearSeq = m.clearSeq\n", "\tit.exactInit()\n"),
	once(mapsDir+"table.go", "\tif it.dirIdx < 0 {\n", "\tif it.dirIdx == exactFromSnapshot {\n\t\tit.exactNext()\n\t\treturn\n\t}\n\n\tif it.dirIdx < 0 {\n"),

	once("internal/sync/hashtriemap.go", "ht.seed = uintptr(runtime_rand())", "ht.seed = 0"),
	after("internal/sync/hashtriemap.go", "LoadOrStore(key K, value V) (result V, loaded bool) {\n\tht.init()\n", "\tht.exactStore(key)\n"),
	after("internal/sync/hashtriemap.go", ") Swap(key K, new V) (previous V, loaded bool) {\n\tht.init()\n", "\tht.exactStore(key)\n"),
	once("internal/sync/hashtriemap.go", "\tht.init()\n\tht.iter(ht.root.Load(), yield)\n", "\tht.init()\n\tht.exactRange(yield)\n"),
}

// beforeAssign adds a call to a variant of mapassign. Go 1.25 has "swiss" in the names of the file and the type.
func beforeAssign(file, variant, key, call string) edit {
	head := "func runtime_mapassign" + variant + "(typ *abi.MapType, m *Map, key " + key + ") unsafe.Pointer {\n"
	e := edit{file: mapsDir + file + ".go", older: mapsDir + file + "_swiss.go"}
	for _, head := range []string{head, strings.Replace(head, "MapType", "SwissMapType", 1)} {
		e.forms = append(e.forms, form{head, head + "\t" + call + "\n"})
	}
	return e
}

var poolEdits = []edit{
	after("sync/pool.go", "\tnoCopy noCopy\n", "\n\texact *exactPool\n"),
	after("sync/pool.go", "func (p *Pool) Put(x any) {\n\tif x == nil {\n\t\treturn\n\t}\n", "\tif own := p.exactOwn(); own != nil {\n\t\town.put(x)\n\t\treturn\n\t}\n"),
	after("sync/pool.go", "func (p *Pool) Get() any {\n", "\tif own := p.exactOwn(); own != nil {\n\t\treturn own.get(p.New)\n\t}\n"),
}
