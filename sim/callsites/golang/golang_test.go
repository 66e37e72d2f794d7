//go:build linux && (amd64 || arm64)

package golang_test

import (
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/callsites/golang"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// self is the memory of this process. The test reads only goroutines that stay blocked.
type self struct{ *os.File }

func (s self) Read(address uint64, b []byte) bool {
	_, err := s.ReadAt(b, int64(address))
	return err == nil
}

func (self) WriteCode(uint64, []byte) bool { return false }
func (self) Write(uint64, []byte) bool     { return false }

func auxv() []byte {
	content, _ := os.ReadFile("/proc/self/auxv")
	return content
}

//go:noinline
func waitsInInlinedCall(c chan int, callers chan []uintptr) { inlined(c, callers) }

func inlined(c chan int, callers chan []uintptr) { generic(c, callers) }

//go:noinline
func generic[T any](c chan T, callers chan []uintptr) {
	all := make([]uintptr, 10)
	callers <- all[:runtime.Callers(2, all)]
	<-c
}

func TestAStackIsThatOfTheRuntime(t *testing.T) {
	executable, err := os.Executable()
	require.NoError(t, err)
	b, err := golang.Open(executable)
	require.NoError(t, err)
	require.True(t, b.IsTest)
	t.Log("PIE:", b.IsPIE)
	memory, err := os.Open("/proc/self/mem")
	require.NoError(t, err)
	defer memory.Close()

	blocked, callers := make(chan int), make(chan []uintptr, 1)
	defer close(blocked)
	go waitsInInlinedCall(blocked, callers)
	frames := runtime.CallersFrames(<-callers)
	var stack []history.Site
	require.Eventually(t, func() bool {
		var m remote.Memory
		_ = m.Visit(self{memory}, func() { // the other goroutines move, which may end a visit
			all := b.Loaded(auxv).Goroutines(&m)
			waits := func(g golang.Goroutine) bool {
				return g.State == "chan receive" && strings.HasSuffix(g.Stack[0].Function, ".generic[...]")
			}
			if i := slices.IndexFunc(all, waits); i >= 0 {
				stack = all[i].Stack
			}
		})
		return stack != nil
	}, time.Minute, time.Millisecond)

	require.Len(t, stack, 3)
	for _, got := range stack[1:] {
		want, _ := frames.Next()
		require.Equal(t, history.Site{Function: want.Function, File: want.File, Line: want.Line, Package: got.Package, Origin: history.InTest}, got)
	}
}

// The flag of the linker alone saves compiling all packages again.
func TestTheStacksOfAPIEAreRead(t *testing.T) {
	slowtest.Mark(t)
	output, err := exec.Command("go", "test", "-vet=off", "-count=1", "-ldflags=-buildmode=pie", "-v", "-run=^TestAStackIsThatOfTheRuntime$").CombinedOutput()
	require.NoError(t, err, "%s", output)
	require.Contains(t, string(output), "PIE: true")
}

func TestOtherFilesAreNoGoPrograms(t *testing.T) {
	for _, file := range []string{"/bin/sh", "golang_test.go", "missing"} {
		_, err := golang.Open(file)
		require.ErrorIs(t, err, golang.ErrNotGo)
	}
}
