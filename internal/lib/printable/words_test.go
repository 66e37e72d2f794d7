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
