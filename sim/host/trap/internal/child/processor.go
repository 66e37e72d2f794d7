//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/rewrite"
)

// Instructions that read the processor's time stamp counter or its random numbers are replaced with calls of the clock page,
// as soon as their file is mapped: that of the program when it starts, and each library when the loader maps it.

// Instruction is one that a program has, and whose result is not simulated.
type Instruction struct{ Name, File string }

// Unsimulated returns those of the files that the group has mapped. The programs need not have run them.
func (g *Group) Unsimulated() []Instruction { return g.unsimulated }

var plans sync.Map // func() *rewrite.Plan by planKey

type planKey struct {
	fileID
	options rewrite.Options
}

// planFor returns the plan for the file that a link of /proc leads to.
func (g *Group) planFor(link string) *rewrite.Plan {
	name, _ := os.Readlink(link)
	// The dynamic loader reads the counter only for its own statistics, and is in every process.
	if strings.HasPrefix(path.Base(name), "ld-linux") {
		return &rewrite.Plan{}
	}
	// The C library is in every process too, and asks cpuid only about caches.
	hidesCore := g.policy.HidesCore && path.Base(name) != "libc.so.6"
	plan := cachedPlan(link, rewrite.Options{CountsPolls: g.policy.PreemptsGo, HidesCore: hidesCore, GoCalls: g.policy.Forecasts})
	for _, instruction := range plan.Left {
		g.noteUnsimulated(Instruction{instruction, name})
	}
	return plan
}

func cachedPlan(link string, options rewrite.Options) *rewrite.Plan {
	var st syscall.Stat_t
	if syscall.Stat(link, &st) != nil {
		return &rewrite.Plan{}
	}
	key := planKey{fileID{st.Dev, st.Ino, st.Ctim}, options}
	find, _ := plans.LoadOrStore(key, sync.OnceValue(func() *rewrite.Plan { return findPlan(link, st.Size, options) }))
	return find.(func() *rewrite.Plan)()
}

func (g *Group) noteUnsimulated(in Instruction) {
	if !slices.Contains(g.unsimulated, in) {
		g.unsimulated = append(g.unsimulated, in)
	}
}

func findPlan(file string, size int64, options rewrite.Options) *rewrite.Plan {
	fd, err := syscall.Open(file, syscall.O_RDONLY|syscall.O_CLOEXEC|syscall.O_NONBLOCK, 0)
	if err != nil {
		return &rewrite.Plan{}
	}
	defer syscall.Close(fd)
	content, err := syscall.Mmap(fd, 0, int(size), syscall.PROT_READ, syscall.MAP_PRIVATE)
	if err != nil {
		return &rewrite.Plan{}
	}
	defer syscall.Munmap(content)
	return rewrite.Find(content, options)
}

// rewriteProgram is for a new program, whose entry point is at an address.
func (t *Thread) rewriteProgram(entry uint64) error {
	if g := t.Process.group; g.policy.SimulatesProcessor {
		if plan := g.planFor(t.Proc("exe")); !plan.Empty() {
			return t.rewrite(plan, entry-plan.Entry)
		}
	}
	return nil
}

// mapsCode reports whether the thread's call maps a private copy of a file for execution.
func (t *Thread) mapsCode() bool {
	return t.Number == syscall.SYS_MMAP && t.Process.group.policy.SimulatesProcessor &&
		t.Args[2]&syscall.PROT_EXEC != 0 && t.Args[3]&(syscall.MAP_SHARED|syscall.MAP_ANONYMOUS) == 0
}

// mapCode makes such a call if the code must be rewritten, and returns the response that ends it.
func (t *Thread) mapCode() (response, error) {
	size, offset, link := t.Args[1], t.Args[5], t.Proc(fmt.Sprint("fd/", int32(t.Args[4])))
	isMapped := func(p *rewrite.Plan) bool {
		return !p.Empty() && p.Offset >= offset && p.Offset+p.End-p.Start <= offset+size+pageSize-1
	}
	plan, calls := t.Process.group.planFor(link), t.libraryCallsFor(link)
	if !isMapped(plan) && !isMapped(calls) {
		return response{flags: flagContinue}, nil
	}
	address, err := t.interject(t.Call)
	biasOf := func(p *rewrite.Plan) uint64 { return uint64(address) + p.Offset - offset - p.Start }
	if err == nil && address > 0 && isMapped(plan) {
		err = t.rewrite(plan, biasOf(plan))
	}
	if err == nil && address > 0 && isMapped(calls) {
		err = t.rewriteLibraryCalls(calls, biasOf(calls))
	}
	return response{value: address}, err
}

// rewrite maps the trampolines, if it can near the file, and writes the jumps to them.
func (t *Thread) rewrite(plan *rewrite.Plan, bias uint64) error {
	size := (plan.Size() + pageSize - 1) &^ (pageSize - 1)
	hint := plan.Place(bias, size, func() []byte {
		maps, _ := os.ReadFile(t.Proc("maps"))
		return maps
	})
	const access, anonymous = syscall.PROT_READ | syscall.PROT_EXEC, syscall.MAP_PRIVATE | syscall.MAP_ANONYMOUS
	result, err := t.interject(Call{Number: syscall.SYS_MMAP, Args: [6]uint64{hint, size, access, anonymous, ^uint64(0)}})
	area := uint64(result)
	if err != nil || result < 0 || !plan.Reaches(bias, area) {
		t.Process.group.noteUnsimulated(Instruction{rewrite.Names, "a file with no free addresses near it"})
		return err
	}
	if plan.HasCalls {
		t.Process.group.installInterpreter()
	}
	return t.Process.write(editsOf(plan, bias, area)...)
}

// editsOf returns the trampolines for an area, and then the jumps to them.
func editsOf(plan *rewrite.Plan, bias, area uint64) (edits []edit) {
	functions := rewrite.Functions{Ticks: arch.TicksCode, Random: arch.RandomCode, Poll: arch.PollCode, Forecast: arch.ForecastCode}
	for _, e := range plan.Code(bias, area, functions) {
		edits = append(edits, edit{e.Address, e.Code})
	}
	return edits
}
