package processes

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

// otherJVM returns a thread of a JDK without HotSpot.
func otherJVM(t *testing.T, launcher string) Thread {
	home := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(home, "release"), []byte("IMPLEMENTOR=\"Acme\"\nJAVA_VERSION=\"31.0.2\"\n"), 0o666))
	return Thread{Maps: func() []byte {
		return []byte("7f00-7f10 r--p 00000000 08:01 12    " + filepath.Join(home, launcher) + "\n")
	}}
}

func TestAJVMThatCannotBeReadIsNamed(t *testing.T) {
	for launcher, want := range map[string]string{
		"lib/libjli.so":               "Java 31.0.2 of Acme",
		"jre/lib/amd64/jli/libjli.so": "Java 31.0.2 of Acme",
		"lib/other.so":                "this JVM",
	} {
		p := New(&history.Log{}, nil, nil).Guest(1, t.TempDir(), nil).Process("/bin/java", nil)
		p.Stopped(otherJVM(t, launcher), true)
		assert.Equal(t, want, p.unread.Name)
	}
}

func TestFuturesSayWhyTheyHaveGivenUp(t *testing.T) {
	var f Futures
	for thread := otherJVM(t, "lib/libjli.so"); !f.IsSettled(); f.Probe(thread, nil) {
		require.NoError(t, f.Problem, "a launcher may not have loaded its JVM yet")
	}
	assert.ErrorContains(t, f.Problem, "not HotSpot")
}
