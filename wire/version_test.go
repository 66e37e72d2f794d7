package wire_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/wire"
)

func TestParseVersion(t *testing.T) {
	for text, want := range map[string]wire.Version{
		"": "", "3.8": wire.DefaultVersion, "3.8.0": "3.8.0-apache", "3.8.0-apache": "3.8.0-apache", "3.8.4": "3.8.4", "3.8.99": "3.8.8",
		"3.9": "3.9.7", "3.9.0": "3.9.0", "3.10": "3.10.0", "3.10.0": "3.10.0",
	} {
		got, err := wire.ParseVersion(text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
	for _, text := range []string{"3.7", "3.90", "3.9.", "3.100", "3.11", "3.8.-1", "latest"} {
		var v wire.Version
		require.ErrorContains(t, json.Unmarshal([]byte(`"`+text+`"`), &v), "use 3.8, 3.9 or 3.10", text)
	}
	_, err := wire.ParseVersion("3.1")
	require.ErrorContains(t, err, `write "3.10" in quotes`)
}

func TestStoredVersionsKeepTheirBehaviors(t *testing.T) {
	var check wire.Encoder
	(&wire.Request{Op: wire.OpCheck, Path: "/"}).Encode(&check)
	for text, answersChecks := range map[string]bool{"": true, "3.8.0": true, "3.9": true, "3.10": true, "3.8.6": false, "3.9.5": false} {
		var v wire.Version
		require.NoError(t, json.Unmarshal([]byte(`"`+text+`"`), &v))
		require.Equal(t, text, string(v))
		r, err := v.DecodeRequest(check.Buf)
		require.NoError(t, err)
		require.Equal(t, answersChecks, r.Op.Known(), text)
	}
}

func TestOnlyALaterPatchReleaseIsUnknown(t *testing.T) {
	require.Contains(t, wire.DescribeUnknown("3.9.40"), "behave like 3.9.7")
	for _, known := range []string{"", "3.9", "3.9.7", "3.8.0", "3.10.0", "4.0.1"} {
		require.Empty(t, wire.DescribeUnknown(known), known)
	}
}
