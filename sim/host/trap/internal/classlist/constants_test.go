package classlist

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAStringIsUsedIfCodeLoadsIt(t *testing.T) {
	text := func(s string) []byte { return append([]byte{tagText, 0, byte(len(s))}, s...) }
	header, pool := make([]byte, 8), slices.Concat([]byte{0, 6}, text("Code"), text("a"), text("b"), []byte{tagString, 0, 2, tagString, 0, 3})
	classWith := func(code ...byte) []byte {
		method := append([]byte{0, 1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, byte(len(code))}, code...)
		return slices.Concat(header, pool, make([]byte, 10), method)
	}
	assert.Equal(t, []string{"Code"}, UsedTexts(classWith(0xb1)), "return")
	assert.Equal(t, []string{"Code", "a"}, UsedTexts(classWith(0x12, 4)), "ldc")
	assert.Equal(t, []string{"Code", "b"}, UsedTexts(classWith(0x13, 0, 5)), "ldc_w")
	assert.Empty(t, UsedTexts(nil))
}
