package wire_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/wire"
)

func TestParseVersion(t *testing.T) {
	for text, want := range map[string]wire.Version{"": "", "3.8": wire.Version38, "3.8.0": wire.Version38, "3.9": wire.Version39, "3.9.5": wire.Version39} {
		got, err := wire.ParseVersion(text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
	// 3.8.4 checks the ACL in exists, so it is neither of the two.
	for _, text := range []string{"3.8.4", "3.7", "3.90", "3.9.", "latest"} {
		var v wire.Version
		require.ErrorContains(t, json.Unmarshal([]byte(`"`+text+`"`), &v), "use 3.8.0 or 3.9", text)
	}
}
