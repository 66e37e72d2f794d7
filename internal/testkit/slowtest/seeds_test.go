package slowtest

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyTheTestThatAsksHasShortSeeds(t *testing.T) {
	t.Setenv(withoutEnv, "")
	want := []string{"ZOOBREAK_WITHOUT=thorough,kills,pauses", "A=1"}
	t.Run("serial", func(t *testing.T) {
		ShortSeeds(t)
		assert.Equal(t, DefaultModes, os.Getenv(withoutEnv))
		assert.Equal(t, want, Env(t, "A=1"))
	})
	t.Run("parallel", func(t *testing.T) {
		ParallelWithShortSeeds(t)
		t.Run("child", func(t *testing.T) { assert.Equal(t, want, Env(t, "A=1")) })
	})
	t.Run("parallel_neighbor", func(t *testing.T) {
		assert.Empty(t, os.Getenv(withoutEnv))
		assert.Equal(t, []string{"A=1"}, Env(t, "A=1"))
	})
}
