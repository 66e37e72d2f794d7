package image

import (
	"os"
	"path"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/host/view"
)

func TestAVirtualEnvironmentIsAdapted(t *testing.T) {
	const source, cached = "/env/lib/site-packages/m.py", "/env/lib/site-packages/__pycache__/m.cpython-311.pyc"
	dir, written := Resolve(t.TempDir()), time.Unix(1_700_000_000, 0)
	files := func(top string, modified time.Time) map[string]string {
		name := "\xfa" + string([]byte{byte(len(top + source))}) + top + source
		return map[string]string{
			source:                         "pass",
			cached:                         "\xa7\r\r\n" + word(0) + word(modified.Unix()) + word(4) + "code" + name + "rest",
			"/env/bin/tool":                "#!" + top + "/env/bin/python\n",
			"/env/lib/site-packages/m.pth": top + "/src\n",
			"/data":                        dir,
		}
	}
	for name, content := range files(dir, written) {
		require.NoError(t, os.MkdirAll(path.Dir(dir+name), 0o755))
		require.NoError(t, os.WriteFile(dir+name, []byte(content), 0o644))
		require.NoError(t, os.Chtimes(dir+name, written, written))
	}
	m := &Image{}
	require.NoError(t, os.Chtimes(dir+path.Dir(source), written, written))
	v := view.New(view.Config{Project: dir, Date: view.FixedTime})
	m.SetView(v)
	project := v.Simulated(dir)
	for name, want := range files(project, v.Shifted(written)) {
		f, errno := m.Open(project + name)
		require.Zero(t, errno, name)
		info, _ := m.Lookup(project + name)
		got := make([]byte, info.Size)
		f.ReadAt(got, 0)
		f.Close()
		assert.Equal(t, want, string(got))
	}

	require.NoError(t, os.WriteFile(dir+source, []byte("fail"), 0o644))
	_, exists := m.Lookup(project + cached)
	assert.False(t, exists, "an edit that keeps the size must not run the old bytecode")
}
