package gotest

import (
	"context"
	"fmt"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"unsafe"
)

// Test points at the private fields of one testing.T.
type Test struct {
	name       *string
	creator    *[]uintptr
	ctx        *context.Context
	raceLogged *atomic.Bool
	self       unsafe.Pointer

	artifactsOnce *sync.Once
	artifacts     *string

	// The context and the cleanups of the code before the hunt, which Watch puts aside.
	ownCtx      context.Context
	ownCleanups []func()

	mu       *sync.RWMutex // guards the rest
	failed   *bool
	skipped  *bool
	output   *[]byte
	cleanups *[]func()
	read     int // how much of output Unread has returned
}

// Lineage returns a test and those that it is a subtest of, innermost first: a program may use the t of any of them.
// It returns an error if this release of Go lacks one of the fields.
func Lineage(t *testing.T) (tests []*Test, err error) {
	for p := reflect.ValueOf(t); p.Kind() == reflect.Pointer && !p.IsNil(); p = p.Elem().FieldByName("parent") {
		tests = append(tests, &Test{
			name:          field[string](p, "name", &err),
			creator:       field[[]uintptr](p, "creator", &err),
			ctx:           field[context.Context](p, "ctx", &err),
			raceLogged:    field[atomic.Bool](p, "raceErrorLogged", &err),
			self:          p.UnsafePointer(),
			artifactsOnce: field[sync.Once](p, "artifactDirOnce", &err),
			artifacts:     field[string](p, "artifactDir", &err),
			mu:            field[sync.RWMutex](p, "mu", &err),
			failed:        field[bool](p, "failed", &err),
			skipped:       field[bool](p, "skipped", &err),
			output:        field[[]byte](p, "output", &err),
			cleanups:      field[[]func()](p, "cleanups", &err),
		})
	}
	return tests, err
}

// field returns a pointer to a field. For one that is missing it sets err, and returns a stand-in, so that the others still work.
func field[T any](test reflect.Value, name string, err *error) *T {
	f := test.Elem().FieldByName(name)
	if !f.IsValid() || f.Type() != reflect.TypeFor[T]() {
		*err = fmt.Errorf("the testing.T of %s has no field %s of type %v", runtime.Version(), name, reflect.TypeFor[T]())
		return new(T)
	}
	return (*T)(f.Addr().UnsafePointer())
}

// Creator returns the stack of the call of t.Run that started the test.
func (t *Test) Creator() []uintptr { return *t.creator }

// Memory returns the addresses of the test and of its context, which every run changes.
func (t *Test) Memory() (test, ctx unsafe.Pointer) {
	if v := reflect.ValueOf(*t.ctx); v.Kind() == reflect.Pointer {
		ctx = v.UnsafePointer()
	}
	return t.self, ctx
}

// SetArtifactDir sets what t.ArtifactDir returns, unless the test has called that already.
func (t *Test) SetArtifactDir(dir string) { t.artifactsOnce.Do(func() { *t.artifacts = dir }) }

// Failed reports whether the test has failed. Programs only ever set the flag, so a read that misses a write sees it next time.
// It takes no lock: a paused program may hold the mutex, and locking would order the programs' accesses and hide their races.
//
//go:norace
func (t *Test) Failed() bool { return *t.failed }

// TakeFailure reports whether the test or a subtest has failed, and undoes that for this test. Like Failed, it takes no lock.
//
//go:norace
func (t *Test) TakeFailure() bool {
	if !*t.failed {
		return false
	}
	*t.failed = false
	return true
}

// TakeSkip reports whether the test was skipped, and undoes that. Like Failed, it takes no lock.
//
//go:norace
func (t *Test) TakeSkip() bool {
	skipped := *t.skipped
	*t.skipped = false
	return skipped
}

// Unread returns what the test has logged since the last call. All programs must be blocked, which the detector cannot know.
//
//go:norace
func (t *Test) Unread() string {
	log := make([]byte, len(*t.output)-t.read)
	for i := range log { // the runtime would report a copy or a conversion to the detector
		log[i] = (*t.output)[t.read+i]
	}
	t.read += len(log)
	return string(log)
}

// IgnoreRaces keeps a data race from failing the test, so that a failure always means an assertion.
func (t *Test) IgnoreRaces() { t.raceLogged.Store(true) }

// takeCleanups removes and returns all cleanups of the test.
func (t *Test) takeCleanups() []func() {
	t.mu.Lock()
	defer t.mu.Unlock()
	taken := *t.cleanups
	*t.cleanups = nil
	return taken
}
