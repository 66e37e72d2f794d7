//go:build linux && (amd64 || arm64)

package child

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

func TestEveryMechanismWorksHere(t *testing.T) {
	realproc.Need(t)
	all := CheckMechanisms()
	require.Len(t, all, 6, all)
	for _, c := range all {
		assert.NoError(t, c.Err, c.Name)
		t.Log(c.Name, c.Detail)
	}
}

func TestStaleCodeFailsItsCheck(t *testing.T) {
	realproc.Need(t)
	fresh := arch.ProbeCode.Constant
	t.Cleanup(func() { arch.ProbeCode.Constant = fresh })
	arch.ProbeCode.Constant = func(n uint32) []byte { return fresh(min(n, 4)) }
	assert.EqualError(t, try("code", (*probe).checkCode).Err, "round 5: the program has returned 4 instead of 5")
}

func TestAStepThatIsNeverReportedEndsItsCheck(t *testing.T) {
	realproc.Need(t)
	usual := timeLimit
	t.Cleanup(func() { timeLimit = usual })
	timeLimit = time.Second
	c := try("step", func(p *probe) (string, error) {
		r, ok := p.attach()
		require.True(t, ok)
		defer r.detach()
		r.awaitStop()
		return "", nil
	})
	assert.EqualError(t, c.Err, "it has not ended within 1s")
}
