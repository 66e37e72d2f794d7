package printable

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestClipLeavesValidUTF8(t *testing.T) {
	assert.Equal(t, "né", Clip("né", 3, "?"))
	assert.Equal(t, "n?", Clip("né", 2, "?"))
	assert.Equal(t, "n", Clip("né", 2, ""))
	assert.Equal(t, "a?b", Clip("a\xff\xfeb", 100, "?"))
}

func TestCountInflectsItsNoun(t *testing.T) {
	assert.Equal(t, "1 batch", Count(1, "batch"))
	assert.Equal(t, "2 batches", Count(2, "batch"))
	assert.Equal(t, "0 faults", Count(0, "fault"))
}
