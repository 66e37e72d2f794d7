package gotest

import (
	"reflect"
	"sync"
	"testing"
)

// Parents returns the tests that t is a subtest of, innermost first. Call it only if Lineage returns no error.
func Parents(t *testing.T) (all []testing.TB) {
	for p := reflect.ValueOf(t).Elem().FieldByName("parent"); !p.IsNil(); p = p.Elem().FieldByName("parent") {
		parent, isTest := reflect.TypeAssert[testing.TB](reflect.NewAt(p.Type().Elem(), p.UnsafePointer()))
		if isTest && parent.Name() != "" { // the root is no test
			all = append(all, parent)
		}
	}
	return all
}

// WasStarted reports whether t.Run has been called for the subtest with a full name, even if a flag has then left it out.
// It is true for every name if this release of Go does not tell.
func WasStarted(t *testing.T, name string) bool {
	matcher := reflect.ValueOf(t)
	for _, step := range []string{"tstate", "match"} {
		if matcher = matcher.Elem().FieldByName(step); matcher.Kind() != reflect.Pointer || matcher.IsNil() {
			return true
		}
	}
	var err error
	mu, names := field[sync.Mutex](matcher, "mu", &err), field[map[string]int32](matcher, "subNames", &err)
	mu.Lock()
	defer mu.Unlock()
	return err != nil || (*names)[name] > 0
}
