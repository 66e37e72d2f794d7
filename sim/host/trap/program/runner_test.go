package program

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWhichProgramsAreTestRunners(t *testing.T) {
	dir := t.TempDir()
	self, err := os.Executable()
	require.NoError(t, err)
	binary, err := os.ReadFile(self)
	require.NoError(t, err)
	for name, content := range map[string]string{
		"check":    "#!/bin/sh\nuntil ready; do sleep 1; done\nexec pytest \\\n -q\n",
		"serve":    "#!/bin/sh\n# pytest\nexec python3 app.py\n",
		"suite.py": "if __name__ == '__main__':\n    unittest.main()\n",
		"app.py":   "# unittest.main()\n",
		"renamed":  string(binary),
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o777))
	}
	for command, want := range map[string]bool{
		"pytest,-q": true, ".venv/bin/pytest": true, "pytest-3": true, "venv/bin/python3.12,-u,-X,dev,-m,pytest": true,
		"python3,-munittest": true, "python3,-Bm,unittest,discover": true, "python3,/usr/bin/pytest": true, "python3,suite.py": true,
		"python3,-m,coverage,run,-m,pytest": true, "env,A=1,timeout,60s,pytest": true, "uv,run,pytest": true,
		"java,-jar,lib/junit-platform-console-standalone-1.10.jar": true, "java,-cp,a,org.junit.platform.console.ConsoleLauncher": true,
		"node,--test": true, "./renamed": true, "./check": true, "bash,check": true,
		"sh,-c,cd tests && A=1 pytest -q 2>&1 | tee /tmp/log": true, "bash,-ec,. venv/bin/activate; python -m pytest": true,

		"python3,app.py,-m,pytest": false, "python3,-m,celery": false, "python3,-m": false, "node,app.js": false, "./serve": false, "env": false,
		"java,-cp,junit-platform-console.jar,Main": false, "sh,-c,while :; do pytest; done": false, "sh,-c,echo pytest": false, self: false,
	} {
		args := strings.Split(command, ",")
		assert.Equal(t, want, (&Program{Path: args[0], Args: args, Dir: dir}).IsTestRunner(), command)
	}
}
