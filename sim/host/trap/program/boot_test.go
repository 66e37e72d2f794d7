package program

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

// firstEnd returns the first of the opened files at which a boot ends, or "".
func firstEnd(b Boot, threads int, files ...string) string {
	if i := slices.IndexFunc(files, func(name string) bool { return b.EndsAt(PathUse{Name: name, Opens: true, Threads: threads}) }); i >= 0 {
		return files[i]
	}
	return ""
}

func TestPytestsBootEndsAtTheFirstUnknownModule(t *testing.T) {
	const site = "/venv/lib/python3.12/site-packages/"
	known := []string{
		"/usr/lib/python312.zip", "/usr/lib/python3.12/logging/__pycache__/__init__.cpython-312.pyc", site + "__pycache__/_virtualenv.cpython-312.pyc",
		site + "_pytest/__pycache__/__init__.cpython-312.pyc", site + "_pytest/config/__pycache__/compat.cpython-312.pyc",
		"/lib/kazoo/__pycache__/__init__.cpython-312.pyc", "/lib/kazoo/__pycache__/client.cpython-312.pyc", "/project/pytest.ini", "/project/test_a.py",
	}
	assert.Empty(t, firstEnd(&pythonBoot{isInnerPytest: true}, 1, known...))
	for _, other := range []string{
		"/project/__pycache__/conftest.cpython-312-pytest-8.3.0.pyc", "/project/kazoo/__pycache__/jobs.cpython-312.pyc",
		site + "anyio/__pycache__/__init__.cpython-312.pyc", site + "fast.abi3.so", "/project/code.zip",
	} {
		assert.Equal(t, other, firstEnd(&pythonBoot{isInnerPytest: true}, 1, append(known, other)...))
	}
	assert.Equal(t, known[1], firstEnd(&pythonBoot{script: "main.py"}, 1, known...), "nothing would correct the time of logging")
	assert.Equal(t, "src/main.py", firstEnd(&pythonBoot{script: "main.py"}, 1, known[0], "src/main.py"))
}

func TestAPlainJVMsBootEndsWhenJavaCodeUsesTheClassPath(t *testing.T) {
	b := &jvmBoot{classPath: []string{"/project/classes", "/jars/a.jar"}}
	assert.Empty(t, firstEnd(b, launcherThreads, "/project/classes", "/jars/a.jar"))
	assert.Empty(t, firstEnd(b, 9, "/", "/etc/passwd", "/project/other"))
	for _, name := range []string{"/project", "/jars/a.jar", "/project/classes/Main.class"} {
		assert.Equal(t, name, firstEnd(b, 9, name))
	}
}
