package inputs

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func input(t *testing.T, name, content string) recorded.Input {
	path := filepath.Join(t.TempDir(), filepath.Base(name))
	require.NoError(t, os.WriteFile(path, []byte(content), 0o666))
	return recorded.Input{Name: name, Path: path}
}

func TestBothFormsNameWhatChanged(t *testing.T) {
	saved := Sum([]recorded.Input{
		input(t, "/etc/passwd", "1"), input(t, "/lib/a.so", "1"), input(t, "/lib/libjvm.so", "1"), input(t, "app.jar", "1"),
		input(t, "old.pth", "1"), input(t, "same", "1"),
	})
	now := []recorded.Input{
		input(t, "/etc/passwd", "the largest"), input(t, "/lib/a.so", "2"), input(t, "/lib/libjvm.so", "large"), input(t, "app.jar", "2"),
		input(t, "new.pth", "1"), input(t, "same", "1"),
	}
	want := "app.jar, " + now[2].Path + ", " + now[1].Path + ", " + now[0].Path + " changed; only this run read new.pth; "
	assert.Equal(t, want+"only the saved run read old.pth", saved.Compare(now).String())
	assert.Equal(t, want+"this run did not read 1 of the saved run's files", saved.Pack().Compare(now).String())
}

func TestEqualFilesAreNotBlamed(t *testing.T) {
	read := []recorded.Input{input(t, "main.py", "of one role"), input(t, "main.py", "of another")}
	saved := Sum(read).Pack()
	assert.Equal(t, Difference{SavedProcessor: Processor(), Processor: Processor()}, saved.Compare(read))
	saved.Processor = "another"
	assert.Regexp(t, `^the processor was "another" and is "[^;]*"$`, saved.Compare(read).String())
}

func TestTheStoredFormsStay(t *testing.T) {
	s := Sum([]recorded.Input{input(t, "a", "123456789")})
	assert.Equal(t, []File{{"a", "e3069283"}}, s.Files)
	assert.Equal(t, "t75D38o=", s.Pack().Packed)
}
