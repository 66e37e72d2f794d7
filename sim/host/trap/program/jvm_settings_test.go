package program

import (
	"archive/zip"
	"bytes"
	"errors"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func jarWith(t *testing.T, name, content string) string {
	var jar bytes.Buffer
	w := zip.NewWriter(&jar)
	f, err := w.Create(name)
	require.NoError(t, err)
	_, err = f.Write([]byte(content))
	require.NoError(t, errors.Join(err, w.Close()))
	return jar.String()
}

// classWith returns the beginning of a class file whose constants are these texts.
func classWith(texts ...string) string {
	class := append(make([]byte, 9), byte(len(texts)+1))
	for _, text := range texts {
		class = append(append(class, 1, 0, byte(len(text))), text...)
	}
	return string(class)
}

func TestWhatMaySetAPropertyThatIsReadOnce(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	const name = "java.net.preferIPv4Stack"
	for _, c := range []struct {
		what, file, content string
		want                bool
	}{
		{"a class of the project", "classes/a/A.class", name + " getProperty", true},
		{"its settings", "classes/system.properties", name + "=true", true},
		{"another property", "classes/a/A.class", "java.net.other setProperty", false},
		{"a report", "classes/zoobreak-out/finding.json", name, false},
		{"a library that sets it", "lib/a.jar", jarWith(t, "A.class", classWith(name, "getProperty", "setProperty")), true},
		{"a library that passes it on", "lib/a.jar", jarWith(t, "A.class", classWith(name)), true},
		{"a library that reads it", "lib/a.jar", jarWith(t, "A.class", classWith(name, "getBoolean")), false},
		{"a library's settings", "lib/a.jar", jarWith(t, "a.properties", name), true},
		{"a library's build", "lib/a.jar", jarWith(t, "META-INF/maven/a/a/pom.xml", name), false},
		{"a damaged jar", "lib/a.jar", name, false},
	} {
		j := jvmOf(t, "17", "java -cp classes:missing.jar:lib/* "+libraryMain)
		writeFiles(t, j.WorkDir, map[string]string{c.file: c.content})
		assert.Equal(t, c.want, j.maySetReadOnce(), c.what)
	}
}

func TestASearchOfJarsIsKeptOnlyIfAllCouldBeRead(t *testing.T) {
	file := filepath.Join(t.TempDir(), "answer")
	search := func(found bool, err error) bool {
		return searchJarsOnce(file, []string{"a.jar"}, func(string) (bool, error) { return found, err })
	}
	assert.False(t, search(false, errors.New("too many open files")))
	assert.True(t, search(true, nil))
	assert.True(t, search(false, nil))
}
