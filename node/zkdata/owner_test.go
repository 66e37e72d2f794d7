package zkdata

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSessionOfServer255IsNotATTL(t *testing.T) {
	t.Parallel()
	const top = int64(-1) << 56
	const session = top | 0x9b76daa9f80000
	require.EqualValues(t, session, sessionOf(session))
	require.Zero(t, sessionOf(top|600), "a TTL")
	require.Zero(t, sessionOf(-1<<63), "a container")
}
