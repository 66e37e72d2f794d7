package arch_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/host/trap/child"
	"github.com/zoobreak/zoobreak/internal/host/trap/child/internal/arch"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
)

func TestEveryMechanismWorksWithoutXSAVE(t *testing.T) {
	realproc.Need(t)
	arch.WithoutXSAVE(t)
	for _, c := range child.CheckMechanisms() {
		assert.NoError(t, c.Err, c.Name)
	}
}
