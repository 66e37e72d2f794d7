package readme

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// blocksOf returns the fenced blocks of a page that are in one language.
func blocksOf(t *testing.T, page, language string) (blocks []string) {
	for _, m := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(document(t, page), -1) {
		blocks = append(blocks, m[1])
	}
	return blocks
}

// patched applies a diff that replaces one run of lines.
func patched(t *testing.T, source, diff string) string {
	t.Helper()
	sides := map[byte]string{}
	for line := range strings.Lines(diff) {
		sides[line[0]] += line[1:]
	}
	require.Contains(t, source, sides['-'])
	return strings.Replace(source, sides['-'], sides['+'], 1)
}

// varying matches what may differ between two runs of plain go test: the numbers of steps, times, names and alignment.
var varying = regexp.MustCompile(`(?m)^ *\d+\. |\d+\.\d+s|0x[0-9a-f]+|client [A-Z]|(worker|task|order |/o)\d+(-\d+)?|\s`)

// requireShown checks the lines that a page shows against the real output. In the page, [...] marks an omission.
func requireShown(t *testing.T, shown, out string) {
	t.Helper()
	printed := varying.ReplaceAllString(out, "")
	for line := range strings.Lines(shown) {
		for part := range strings.SplitSeq(line, "[...]") {
			require.True(t, strings.Contains(printed, varying.ReplaceAllString(part, "")), "%q is not in\n%s", part, out)
		}
	}
}
