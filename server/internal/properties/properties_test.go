package properties_test

import (
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/server/internal/properties"
)

func TestSyntax(t *testing.T) {
	for text, want := range map[string][]properties.Entry{
		"a=b":                     {entry("a", "b", 1, 1)},
		" a : = b ":               {entry("a", "= b ", 1, 1)},
		"a b c":                   {entry("a", "b c", 1, 1)},
		"a":                       {entry("a", "", 1, 1)},
		"=v":                      {entry("", "v", 1, 1)},
		`a\:b\ c=C\:\\zk\t\q`:     {entry("a:b c", "C:\\zk\tq", 1, 1)},
		"a=b\\\\\nc=d":            {entry("a", `b\`, 1, 1), entry("c", "d", 2, 2)},
		"ke\\\r\n  y=v\\\r #w":    {entry("key", "v#w", 1, 3)},
		"a=b\\\n\nc=d\\":          {entry("a", "b", 1, 2), entry("c", "d", 3, 3)},
		"# no \\\n! no\n\na=b #c": {entry("a", "b #c", 4, 4)},
		`a=\u00e9\ud83d\ude00`:    {entry("a", "é😀", 1, 1)},
		"a=\xe9":                  {entry("a", "é", 1, 1)},
		"a=\x80\x9f\xa4\xff":      {entry("a", "\u0080\u009f¤ÿ", 1, 1)}, // not as in Windows-1252 or Latin-9
		"\ufeffa=é":               {entry("a", "é", 1, 1)},
		"\xff\xfea\x00=\x00b\x00": {entry("a", "b", 1, 1)},
	} {
		f, err := properties.Parse("f", []byte(text))
		require.NoError(t, err, text)
		require.Equal(t, want, f.Entries, text)
	}
	_, err := properties.Parse("f", []byte("\ndir=C:\\users"))
	require.EqualError(t, err, `f:2: \u must be followed by four hexadecimal digits, not "sers"; write a backslash as \\`)
}

func FuzzEscapeRoundTrips(f *testing.F) {
	f.Add(" C:\\zk\n\u00e9😀\\")
	f.Fuzz(func(t *testing.T, value string) {
		if !utf8.ValidString(value) {
			t.Skip()
		}
		file, err := properties.Parse("f", []byte("key="+properties.Escape(value)+"\n"))
		require.NoError(t, err)
		require.Equal(t, []properties.Entry{{Key: "key", Value: value, First: 1, Last: 1}}, file.Entries)
	})
}

func entry(key, value string, first, last int) properties.Entry {
	return properties.Entry{Key: key, Value: value, First: first, Last: last}
}
