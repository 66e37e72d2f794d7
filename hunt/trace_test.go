package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// A trace survives its file, also when the file has only the text that earlier releases wrote.
func TestTracesAreReadBack(t *testing.T) {
	t.Parallel()
	s := scenarios.Servers()
	out, _ := scenarios.Run(s, s.Draw(3), scenarios.Options{Trace: true, Until: 3000})
	out.Records[0].Logged = []string{`0.500000s  client A           logs "hello"`}
	require.NotEmpty(t, messages(nil, out.Records))

	read, err := decodeTrace(encodeTrace(out.Records))
	require.NoError(t, err)
	require.Equal(t, out.Records, read)

	for i := range read {
		read[i].Packet = outcome.Packet{}
	}
	read, err = decodeTrace(encodeTrace(read))
	require.NoError(t, err)
	require.Equal(t, out.Records, read)
}
