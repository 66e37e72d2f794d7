package history_test

import (
	"bytes"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

const (
	writeLine = `{"op":{"client":1,"kind":"register.write","name":"r","status":"ok","call":1,"return":2,"text":"1"}}`
	readLine  = `{"op":{"client":1,"kind":"register.read","name":"r","status":"ok","call":3,"return":4,"text":"2"}}`
)

func TestLayoutOfAFileDoesNotMatter(t *testing.T) {
	t.Parallel()
	want, err := history.ReadLines(strings.NewReader(writeLine + "\n" + readLine))
	require.NoError(t, err)
	got, err := history.ReadLines(strings.NewReader("\uFEFF\r\n " + readLine + "\r\n\r\n" + writeLine + "\r\n\r\n"))
	require.NoError(t, err)
	require.Equal(t, want, got)
}

func TestNothingOnALineIsIgnored(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		strings.Replace(readLine, `"ok"`, `"OK"`, 1):           `line 3: status is "OK"; it must be ok, fail or unknown`,
		strings.Replace(readLine, `"2"`, `"2","Text":"1"`, 1):  "line 3, op.Text: duplicate key",
		strings.Replace(readLine, `"2"`, `2`, 1):               "line 3, op.text: it is a number, and must be a text",
		strings.Replace(readLine, `"text"`, `"txt"`, 1):        "line 3, op.txt: there is no such field",
		strings.Replace(readLine, `"status":"ok",`, "", 1):     "line 3: register.read of client 1 returned without a status",
		readLine + readLine:                                    "line 3: invalid character '{' after top-level value",
		`{"frame":{"seq":3,"client":1,"way":"in","bytes":""}}`: `line 3: way is "in"`,
	} {
		_, err := history.ReadLines(strings.NewReader(writeLine + "\n\n" + line))
		require.ErrorContains(t, err, want)
	}
}

func TestEveryDeclaredFactKindIsKnown(t *testing.T) {
	t.Parallel()
	source, err := os.ReadFile("history.go")
	require.NoError(t, err)
	declared := regexp.MustCompile(`FactKind = "(.*?)"`).FindAllSubmatch(source, -1)
	require.NotEmpty(t, declared)
	for _, m := range declared {
		require.True(t, history.FactKind(m[1]).Known(), "add %s to factKinds", m[1])
	}
	require.False(t, history.FactKind("Applied").Known())
}

// What is read can be written, and is then read as the same.
func FuzzReadLines(f *testing.F) {
	f.Add([]byte(writeLine + "\n" + readLine))
	f.Add([]byte(`{"fact":{"seq":1,"at":2,"server":0,"kind":"fault.on","note":"at 1s for 2s pause client 1"}}` + "\n" +
		`{"frame":{"seq":3,"client":1,"way":"got","bytes":"AQID"}}` + "\n" +
		`{"op":{"client":2,"kind":"operation","call":4,"args":{"a":[1]},"detail":{"parts":[{"name":"set","path":"/a"}]}}}`))
	f.Fuzz(func(t *testing.T, file []byte) {
		l, err := history.ReadLines(bytes.NewReader(file))
		if err != nil {
			return
		}
		require.NoError(t, l.Validate())
		var once, twice bytes.Buffer
		require.NoError(t, l.WriteLines(&once))
		l, err = history.ReadLines(bytes.NewReader(once.Bytes()))
		require.NoError(t, err)
		require.NoError(t, l.WriteLines(&twice))
		require.Equal(t, once.String(), twice.String())
	})
}
