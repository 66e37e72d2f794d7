package spec

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDifferentFilesHaveDifferentNames(t *testing.T) {
	long := strings.Repeat("Long", 30)
	files := map[string]string{}
	for _, stem := range []string{"caché", "cachè", "cach", "a_b", "a b", "a-b", "A-b", "锁", "键", "lock", "register", "programs", long + "1", long + "2"} {
		name := nameOfFile("dir/" + stem + ".yaml").name
		assert.Regexp(t, plainName, name)
		assert.NotContains(t, files, name, stem)
		files[name] = stem
	}
	assert.Equal(t, "a-b", files["a-b"])
	assert.Equal(t, "compose", nameOfComposeFile("docker-compose.yml").name)
	assert.Equal(t, defaultName{"shop", "compose"}, nameOfComposeFile("shop.yaml"))
}

func TestAPlanWithTheSharedNameRunsOnlyWithAFileThatHadIt(t *testing.T) {
	for _, c := range []struct {
		file, header string
		hadIt        bool
	}{{"caché.yaml", "", true}, {"lock.yaml", "", true}, {"cache.yaml", "", false}, {"caché.yaml", "name: cache\n", false}} {
		file := filepath.Join(t.TempDir(), c.file)
		require.NoError(t, os.WriteFile(file, []byte(c.header+"roles: [{name: a, command: sleep 1}]\n"), 0o666))
		s, _, err := ReadFile(file)
		require.NoError(t, err)
		assert.Equal(t, s.Name, DeclaredName(file))
		p := s.Draw(1)
		p.Scenario = "programs"
		assert.Equal(t, c.hadIt, s.Admit(p) == nil, c)
	}
}
