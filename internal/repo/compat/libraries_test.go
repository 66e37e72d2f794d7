package compat

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPythonProjectOfTheReleasePasses(t *testing.T) {
	need(t, "python3-pytest and python3-kazoo", `/usr/bin/python3 -c "import pytest, kazoo"`)
	projectsPass(t, "python", "/usr/bin:"+os.Getenv("PATH")) // the system's Python has kazoo
}

// It needs the installed Maven artifact, so make compat leaves it to make java.
func TestMavenProjectOfTheReleasePasses(t *testing.T) {
	projectsPass(t, "java", os.Getenv("PATH"))
}

// projectsPass runs the scripts of each release's sample project. They expect the checkout at ../zoobreak, and the command on PATH.
func projectsPass(t *testing.T, name, path string) {
	t.Parallel()
	for _, r := range releases {
		if !r.libraries {
			continue
		}
		t.Run(r.commit, func(t *testing.T) {
			if name == "java" && r != releases[len(releases)-1] {
				longOnly(t, "each project trains class-data archives")
			}
			dir := r.copyOfSample(t, name)
			require.NoError(t, os.Symlink(currentTree, filepath.Join(dir, "..", "zoobreak")))
			require.NoError(t, execute(dir, "bash", "prepare"))
			command := offline(r.script(filepath.Dir(binary)+":"+path, "run")...)
			require.NoError(t, execute(dir, command[0], command[1:]...))
		})
	}
}
