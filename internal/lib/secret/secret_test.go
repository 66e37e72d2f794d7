package secret

import (
	"encoding/base64"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func maskOf(name, text string) *Mask {
	return NewSet([]Value{{Name: name, Text: text}}, []string{"postgres"}).Cautious()
}

func TestWhatIsMasked(t *testing.T) {
	for _, c := range []struct{ name, value, text, want string }{
		{"X", "tulip-42", "a tulip-42tulip-42.", "a ****************."},
		{"DB_PASSWORD", "tulips", "tulips", "******"},
		{"PASSWORD", "postgres", "postgres1", "postgres1"},
		{"X", "ab1ab1ab", "ab1ab1ab1ab", "***********"},
		{"X", `a"b <c>`, `{"p":"a\"b \u003cc\u003e"}`, `{"p":"******************"}`},
		{"X", "a/b c&d", "?p=a%2Fb+c%26d&q=a%2Fb%20c%26d", "?p=***********&q=*************"},
		{"X", "tulip7", "0x74756C697037", "0x************"},
		{"URL", "postgres://app:tul%40ips@db/x", "tul@ips for postgres", "******* for postgres"},
		{"DSN", "host=db password=tulips", "db: tulips", "db: ******"},
		{"X", "first-line\r\nsecond-line\n", "1s second-line", "1s ***********"},
		{"X", "0123456789abcdefgh", "0123456789abc... 0123456 0123456", "*************... 0123456 *******"},
	} {
		assert.Equal(t, c.want, maskOf(c.name, c.value).Text(c.text))
	}
}

func TestSettingsAreNoSecrets(t *testing.T) {
	for name, value := range map[string]string{
		"AUTH": "true", "TIMEOUT": "600000", "PATH": t.TempDir() + ":/none",
	} {
		m := maskOf(name, value)
		assert.Nil(t, m, name)
		assert.Equal(t, value, m.Text(value))
	}
}

func TestBase64AtEachOffset(t *testing.T) {
	for _, user := range []string{"a:", "ab:", "abc:"} {
		masked := maskOf("PW", "??>tulip").Text(base64.StdEncoding.EncodeToString([]byte(user + "??>tulip!")))
		decoded, err := base64.StdEncoding.DecodeString(strings.ReplaceAll(masked, "*", "A"))
		require.NoError(t, err)
		assert.Regexp(t, "^"+user+`[^?]\x00{6}[^p]!$`, string(decoded))
	}
}

type rawJSON string

func (r rawJSON) MarshalJSON() ([]byte, error) { return []byte(r), nil }

func TestWithoutCopiesWhatItMasks(t *testing.T) {
	type record struct {
		Rule    string
		Lines   []string
		Data    []byte
		Details rawJSON
		Next    *record
		Calls   map[int]string
		count   int
	}
	with := func(s string, details rawJSON) record {
		return record{Details: "1", Next: &record{Rule: "731942", Lines: []string{"a", s}, Data: []byte(s), Details: details, Calls: map[int]string{1: s, 2: "b"}, count: 1}}
	}
	original := with("731942", "[731942]")
	masked := Without(maskOf("KEY", "731942"), original, "Rule")
	assert.Equal(t, with("******", `"[******]"`), masked)
	assert.Equal(t, with("731942", "[731942]"), original)
	_, err := json.Marshal(masked)
	assert.NoError(t, err)
}
