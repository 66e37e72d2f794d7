package reports

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAbbreviationsKeepIDsApart(t *testing.T) {
	for text, want := range map[string]string{
		"/e/e1a28d64ba38458c9ed1bf83f28dba9b__lock__0000000001": "/e/e1a2..ba9b__lock__0000000001",
		"_c_0f8fad5b-d9cb-469f-a165-70867728950e-latch-":        "_c_0f8f..950e-latch-",
		"session 0x39b76daa9f90000, zxid 0x100000005":           "session 0x39..0000, zxid 0x100000005",
		`File "/usr/lib/python3/dist-packages/kazoo/client.py"`: `File ".../kazoo/client.py"`,
		"0x39b76daa9f90000 and 0x39b76dbb9f90000":               "",
		strings.Repeat("12", 20):                                "",
	} {
		assert.Equal(t, cmp.Or(want, text), abbreviated(text))
	}
}
