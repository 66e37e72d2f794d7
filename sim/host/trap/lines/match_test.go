package lines

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type movedShop struct{}

func (movedShop) RealText(s string) string      { return strings.ReplaceAll(s, "/fixed", "/src/shop") }
func (movedShop) SimulatedText(s string) string { return strings.ReplaceAll(s, "/src/shop", "/fixed") }

func TestAPatternMayNameARealPath(t *testing.T) {
	for match, fails := range map[string]bool{`lost (/src/shop/db)`: true, `lost (\S+)`: true, `(shop)`: false, `(/src/other)`: false} {
		p, err := NewPattern(match, "fail $1")
		require.NoError(t, err)
		r := NewReader([]Pattern{p}, false)
		r.MatchRealPaths(movedShop{})
		failure := r.Next().Read("lost /fixed/db", false).Failure
		require.Equal(t, fails, failure != nil, match)
		if fails {
			assert.Equal(t, "/fixed/db", failure.Message)
		}
	}
}
