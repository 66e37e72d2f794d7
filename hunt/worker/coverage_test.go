package worker

import (
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/trial"
)

// Otherwise go test -cover would panic at its timeout, and say nothing about the hunt.
func TestCoverageMetadataEndsAtTheDeadline(t *testing.T) {
	t.Parallel()
	p := NewPool(1, func() *exec.Cmd { return exec.Command("sleep", "60") })
	p.Deadline = time.Now().Add(50 * time.Millisecond)
	_, err := p.CoverageMetadata()
	require.ErrorIs(t, err, trial.ErrDeadline)
}
