package overlay

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
)

// additions are files that the standard library gets.
var additions = map[string]string{
	"runtime/zoobreak_exact.go":                 scheduler,
	"runtime/zoobreak_clocks.go":                clocks,
	"runtime/zoobreak_fairness.go":              fairness,
	"runtime/zoobreak_points.go":                points,
	"runtime/zoobreak_goroutines.go":            goroutines,
	"sync/atomic/zoobreak_exact.go":             atomicPolls,
	"runtime/zoobreak_random.go":                streams,
	mapsDir + "zoobreak_exact.go":               mapOrder,
	"internal/sync/zoobreak_exact.go":           syncMapOrder,
	"sync/zoobreak_exact.go":                    pools,
	"math/rand/zoobreak_exact.go":               mathRand,
	"math/rand/v2/zoobreak_exact.go":            mathRandV2,
	"crypto/internal/sysrand/zoobreak_exact.go": sysRand,
}

// scheduler is what this is about.
//
//go:embed exact.go.txt
var scheduler string

// goroutines answers questions about the goroutines of a bubble.
//
//go:embed goroutines.go.txt
var goroutines string

// clocks are those of the machines on which programs run.
//
//go:embed clocks.go.txt
var clocks string

// edit changes one place in a file of the standard library. Each text must be there exactly once,
// or the file is not the one that the edit was made for.
type edit struct {
	file  string // below src
	older string // where earlier releases have the same code; empty if it has not moved
	forms []form // of the releases that differ there; the first that fits is used
	all   bool   // every occurrence, of every form; at least one
}

type form struct{ old, new string }

func once(file, old, new string) edit { return edit{file: file, forms: []form{{old, new}}} }

// after adds text behind what is there.
func after(file, old, added string) edit { return once(file, old, old+added) }

// orIn names the file in which earlier releases have the code.
func (e edit) orIn(older string) edit {
	e.older = older
	return e
}

// edits are all changes to existing files.
var edits = slices.Concat(schedulerEdits, pointEdits, randomEdits, memoryEdits)

// schedulerEdits call the functions of exact.go.txt and clocks.go.txt.
var schedulerEdits = []edit{
	// Where the state is.
	after("runtime/synctest.go", "type synctestBubble struct {\n", "\texact   exactBubble\n"),
	after("runtime/runtime2.go", "\tbubble  *synctestBubble\n", "\texactPriority uint64\n\texactProcess int32\n\texactInits int32\n"),
	after("runtime/time.go", "\trand    uint32 // randomizes order of timers at same instant; only set when isFake\n", "\texactProcess int32 // who set it\n"),

	// Mutexes: who waits for one waits within the bubble, how long is virtual time, and nobody
	// spins.
	after("runtime/runtime2.go", "\twaitReasonSynctestSelect:        true,\n", "\twaitReasonSyncMutexLock: true,\n\twaitReasonSyncRWMutexRLock: true,\n\twaitReasonSyncRWMutexLock: true,\n"),
	{file: "runtime/synctest.go", all: true, forms: []form{{"if gp.waitreason.isIdleInSynctest() {", "if exactIdles(bubble, gp.waitreason) {"}}},
	after("runtime/sema.go", "\t// Easy case.\n\tif cansemacquire(addr) {\n\t\treturn\n\t}\n", "\tif exactOutwaits(addr, reason) {\n\t\treturn\n\t}\n"),
	after("runtime/sema.go", "func internal_sync_nanotime() int64 {\n", "\tif b := getg().bubble; b != nil && b.exact.on {\n\t\treturn b.now\n\t}\n"),
	after("runtime/proc.go", "func internal_sync_runtime_canSpin(i int) bool {\n", "\tif b := getg().bubble; b != nil && b.exact.on {\n\t\treturn false\n\t}\n"),

	// The turn: who can run.
	once("runtime/proc.go", "\t// Mark runnable.\n\tmp := acquirem()", "\tif exactFreezes(gp) {\n\t\treturn\n\t}\n\n\t// Mark runnable.\n\tmp := acquirem()"),
	once("runtime/proc.go", "\trunqput(mp.p.ptr(), gp, next)\n\twakep()\n\treleasem(mp)\n", "\tif !exactReady(gp) {\n\t\trunqput(mp.p.ptr(), gp, next)\n\t\twakep()\n\t}\n\treleasem(mp)\n"),
	once("runtime/proc.go", "\t\tnewg := newproc1(fn, gp, pc, false, waitReasonZero)\n\n", "\t\tnewg := newproc1(fn, gp, pc, exactStillborn(gp), waitReasonSleep)\n\t\tif exactFreezes(newg) || exactReady(newg) {\n\t\t\treturn\n\t\t}\n\n"),
	after("runtime/proc.go", "\t\tnewg.bubble = callergp.bubble\n", "\t\tnewg.exactProcess = callergp.exactProcess\n\t\tnewg.exactPriority = exactPriority(newg.bubble)\n"),

	// The turn: who waits, and who ends.
	once("runtime/proc.go", "\tbubble := gp.bubble\n\tif bubble != nil {\n\t\tbubble.incActive()\n\t}\n\n\tif trace.ok() {", "\tbubble := gp.bubble\n\tgivesUp := false\n\tif bubble != nil {\n\t\tbubble.incActive()\n\t\tgivesUp = exactParks(bubble, gp)\n\t}\n\n\tif trace.ok() {"),
	once("runtime/proc.go", "\t\t\tif bubble != nil {\n\t\t\t\tbubble.decActive()\n\t\t\t}\n\t\t\tif trace.ok() {\n\t\t\t\ttrace.GoUnpark(gp, 2)", "\t\t\tif bubble != nil {\n\t\t\t\tbubble.decActive()\n\t\t\t\texactUnparks(bubble, gp)\n\t\t\t}\n\t\t\tif trace.ok() {\n\t\t\t\ttrace.GoUnpark(gp, 2)"),
	once("runtime/proc.go", "\tif bubble != nil {\n\t\tbubble.decActive()\n\t}\n\n\tschedule()\n}\n", "\tif bubble != nil {\n\t\tbubble.decActive()\n\t\tif givesUp {\n\t\t\texactHandOver(bubble)\n\t\t}\n\t}\n\n\tschedule()\n}\n"),
	once("runtime/proc.go", "\tgdestroy(gp)\n\tschedule()\n}\n", "\tbubble := gp.bubble\n\tgivesUp := exactExits(bubble)\n\tgdestroy(gp)\n\tif givesUp {\n\t\texactHandOver(bubble)\n\t}\n\tschedule()\n}\n"),
	after("runtime/coro.go", "\tif bubble != nil {\n\t\tbubble.decActive()\n\t}\n", "\texactSwitches(bubble, gnext)\n"),
	once("runtime/sema.go", "func semacquire(addr *uint32) {\n\tsemacquire1(addr, false, 0, 0, waitReasonSemacquire)\n", "func semacquire(addr *uint32) {\n\tsemacquire1(addr, false, 0, 0, waitReasonStoppingTheWorld) // the runtime's own\n"),

	// The turn: who yields, and who is only preempted.
	{file: "runtime/proc.go", forms: []form{
		{"\tif preempted && sched.gcwaiting.Load() {\n", "\tif (!preempted || exactOverruns(gp)) && exactYields(gp) {\n\t} else if preempted && sched.gcwaiting.Load() {\n"},
		{"\tdropg()\n\tlock(&sched.lock)\n\tglobrunqput(gp)\n\tunlock(&sched.lock)\n\n\tif mainStarted {", "\tdropg()\n\tif preempted && !exactOverruns(gp) || !exactYields(gp) {\n\t\tlock(&sched.lock)\n\t\tglobrunqput(gp)\n\t\tunlock(&sched.lock)\n\t}\n\n\tif mainStarted {"}, // before 1.26
	}},
	once("runtime/proc.go", "\tdropg()\n\trunqput(pp, gp, false)\n\tschedule()\n", "\tdropg()\n\tif !exactYields(gp) {\n\t\trunqput(pp, gp, false)\n\t}\n\tschedule()\n"),
	once("runtime/proc.go", "\t\tgogo(&gp.sched) // never return\n\t}\n\tgoschedImpl(gp, false)\n", "\t\tgogo(&gp.sched) // never return\n\t}\n\tgoschedImpl(gp, true) // while clearing much memory\n"),
	once("runtime/mgcmark.go", "\t\t\tGosched()\n", "\t\t\tmcall(gopreempt_m) // while helping the collector\n"),
	{file: "runtime/mgc.go", all: true, forms: []form{{"\t\tGosched()\n", "\t\tmcall(gopreempt_m) // while waiting for the collector\n"}}},

	// What time it is for a process, and when its timers fire.
	after("runtime/time.go", "func time_runtimeNow() (sec int64, nsec int32, mono int64) {\n", "\tif gp := getg(); gp.bubble != nil {\n\t\treturn exactNow(gp)\n\t}\n"),
	once("runtime/time.go", "\t\treturn gp.bubble.now\n", "\t\treturn exactNano(gp)\n"),
	once("runtime/time.go", "\t\tnow = bubble.now\n", "\t\tnow = exactNano(gp)\n"),
	once("runtime/time.go", "\t\tif t.state&timerHeaped == 0 && when <= bubble.now {\n", "\t\tnow := exactShows(bubble, t.exactProcess)\n\t\tif t.state&timerHeaped == 0 && when <= now {\n"),
	once("runtime/time.go", "t.unlockAndRun(bubble.now, bubble)", "t.unlockAndRun(now, bubble)"),
	once("runtime/time.go", "\t\tts = &bubble.timers\n", "\t\tts = exactTimers(bubble, t)\n"),
	once("runtime/time.go", "now = getg().bubble.now", "now = exactShows(getg().bubble, t.exactProcess)"),
	{file: "runtime/synctest.go", all: true, forms: []form{{"bubble.timers.wakeTime()", "exactWakeTime(bubble)"}}},
	once("runtime/synctest.go", "gp.bubble.timers.check(bubble.now, bubble)", "exactCheck(bubble)"),
	once("time/time.go", "\tmono -= startNano\n", "\tif !runtimeIsBubbled() { // or it would differ from process to process\n\t\tmono -= startNano\n\t}\n"),

	// Timers start goroutines, and those are of the process that set the timer.
	once("runtime/time.go", "\tadd := t.needsAdd()\n\n\tif add && t.isFake {\n", "\texactTimerSet(t)\n\tadd := t.needsAdd()\n\n\tif add && t.isFake {\n"),
	once("runtime/time.go", "\t\tgp.bubble = bubble\n\t\tbubble.changegstatus(gp, _Gdead, _Grunning)\n", "\t\tgp.bubble = bubble\n\t\tgp.exactProcess = t.exactProcess\n\t\tbubble.changegstatus(gp, _Gdead, _Grunning)\n"),
	once("runtime/time.go", "\t\t\tracereleasemergeg(gp, bubble.raceaddr())\n\t\t}\n\t\tgp.bubble = nil\n", "\t\t\tracereleasemergeg(gp, bubble.raceaddr())\n\t\t}\n\t\tgp.bubble = nil\n\t\tgp.exactProcess = 0\n"),
}

// apply returns the source after the edit, or why it does not fit.
func (e edit) apply(source string) (string, error) {
	fits := false
	for _, f := range e.forms {
		switch n := strings.Count(source, f.old); {
		case e.all && n > 0:
			source, fits = strings.ReplaceAll(source, f.old, f.new), true
		case !e.all && n == 1:
			return strings.Replace(source, f.old, f.new, 1), nil
		}
	}
	if !fits {
		return "", fmt.Errorf("%q is not there exactly once", e.forms[0].old)
	}
	return source, nil
}
