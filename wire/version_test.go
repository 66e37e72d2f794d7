package wire_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/wire"
)

func TestParseVersion(t *testing.T) {
	for text, want := range map[string]wire.Version{
		"": "", "3.8": wire.Version38, "3.8.0": wire.Version38, "3.9": wire.Version39, "3.9.5": wire.Version39,
		"3.10": wire.Version310, "3.10.0": wire.Version310,
	} {
		got, err := wire.ParseVersion(text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
	// 3.8.4 checks the ACL in exists, so it is not 3.8.0.
	for _, text := range []string{"3.8.4", "3.7", "3.90", "3.9.", "3.100", "3.11", "latest"} {
		var v wire.Version
		require.ErrorContains(t, json.Unmarshal([]byte(`"`+text+`"`), &v), "use 3.8.0, 3.9 or 3.10", text)
	}
	_, err := wire.ParseVersion("3.1")
	require.ErrorContains(t, err, `write "3.10" in quotes`)
}
