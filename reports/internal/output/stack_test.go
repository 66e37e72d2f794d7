package output

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAStackIsCutAroundTheUsersFrames(t *testing.T) {
	const library, user = "    at org.apache.curator.Loop.call(Loop.java:9)", "    at a.Main.run(Main.java:3)"
	libraries := slices.Repeat([]string{library}, 9)
	assert.Equal(t, []string{library, "    (7 lines omitted)", library, user}, cutStack(append(libraries, user), false))
	assert.Equal(t, append(libraries[:6:6], "    (3 lines omitted)"), cutStack(libraries, false))

	own := []string{`  File "/app/a.py", line 3, in run`, "    get()"}
	installed := []string{`  File "/usr/lib/python3/dist-packages/k.py", line 9, in get`, "    call()"}
	assert.Equal(t, slices.Concat(own, installed, []string{"    (6 lines omitted)"}, installed),
		cutStack(slices.Concat(own, slices.Repeat(installed, 5)), true))
}
