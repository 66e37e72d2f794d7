package readme

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheModelOfTheManualFindsAStaleRead(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "it hunts and shrinks in a module of its own")
	const marker = "<!-- internal/repo/readme runs this model -->\n```go\n"
	out, err := inModule(moduleOf(t, goBlock(t, document(t, "docs/go-libraries.md"), marker)), "test", "-count=1")
	require.Error(t, err, out)
	require.Contains(t, out, `model-linearizable [bug]: {"put":""} -> `)
}
