package testlog

import (
	"slices"
	"testing"
)

func TestParallelSubtestsKeepTheirOwnReasons(t *testing.T) {
	got := Skips(`=== RUN   TestX
=== RUN   TestX/a
    x_test.go:9: an earlier message
=== PAUSE TestX/a
=== RUN   TestX/b
=== CONT  TestX/a
    x_test.go:10: it needs Redis
        other.go:1: a second line
=== NAME  TestX/b
    x_test.go:10: it needs Java
--- PASS: TestX (0.00s)
    --- SKIP: TestX/a (0.00s)
    --- SKIP: TestX/b (0.00s)
PASS
`)
	want := []Skip{{"TestX/a", "it needs Redis"}, {"TestX/b", "it needs Java"}}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
