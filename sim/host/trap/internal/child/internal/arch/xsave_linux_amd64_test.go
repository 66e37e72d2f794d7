package arch_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

func TestEveryMechanismWorksWithoutXSAVE(t *testing.T) {
	realproc.Need(t)
	arch.WithoutXSAVE(t)
	for _, c := range child.CheckMechanisms() {
		assert.NoError(t, c.Err, c.Name)
	}
}
