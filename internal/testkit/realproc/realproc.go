package realproc

import (
	"sync"
	"testing"
)

var answer = sync.OnceValues(askKernel)

// Need skips a test if the kernel lacks something that real processes need.
func Need(t testing.TB) {
	t.Helper()
	if missing := Missing(t); missing != "" {
		t.Skip("real processes need " + missing)
	}
}

// Missing returns what real processes need and the kernel lacks, or "". It fails the test if it cannot find out.
func Missing(t testing.TB) string {
	t.Helper()
	missing, err := answer()
	if err != nil {
		t.Fatalf("asking the kernel about real processes: %v", err)
	}
	return missing
}
