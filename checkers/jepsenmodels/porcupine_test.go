package models

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// Porcupine's module has over a hundred real histories, and its tests say which are linearizable.
func TestPorcupinesHistoriesGetItsVerdicts(t *testing.T) {
	t.Parallel()
	out, err := exec.Command("go", "list", "-f", "{{.Dir}}", "github.com/anishathalye/porcupine").Output()
	require.NoError(t, err)
	dir := strings.TrimSpace(string(out))
	source, err := os.ReadFile(filepath.Join(dir, "porcupine_test.go"))
	require.NoError(t, err)
	valid := map[string]bool{}
	for _, m := range regexp.MustCompile(`checkJepsen\(t, (\d+), (true|false)\)`).FindAllStringSubmatch(string(source), -1) {
		valid["jepsen/etcd_"+strings.Repeat("0", 3-len(m[1]))+m[1]+".log"] = m[2] == "true"
	}
	for _, clients := range []string{"01", "10", "50"} {
		valid["kv/c"+clients+"-ok.txt"], valid["kv/c"+clients+"-bad.txt"] = true, false
	}
	require.Greater(t, len(valid), 100)
	for name, ok := range valid {
		file, err := os.ReadFile(filepath.Join(dir, "test_data", name))
		require.NoError(t, err)
		if verdict, text := verdictOf(t, file, "", ""); verdict != map[bool]outcome.Verdict{true: pass, false: fail}[ok] {
			t.Errorf("%s: %s\n%s", name, verdict, text)
		}
	}
}
