package program

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func writeJar(t *testing.T, file, manifest string) {
	var jar bytes.Buffer
	w := zip.NewWriter(&jar)
	entry, err := w.Create("META-INF/MANIFEST.MF")
	require.NoError(t, err)
	_, err = entry.Write([]byte(manifest))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	require.NoError(t, os.WriteFile(file, jar.Bytes(), 0o666))
}

func TestJarsThatAManifestNamesByAnAbsolutePathJoinTheClassPath(t *testing.T) {
	dir := t.TempDir()
	in := strings.NewReplacer("@", dir).Replace
	for name, manifest := range map[string]string{
		"a.jar": "", "b.jar": "", "near.jar": "",
		"app.jar":     "Manifest-Version: 1.0\r\nclass-path: @/a.j\r\n ar near.jar @/missing.jar @/ @/b.jar\r\nCreated-By: test\r\n\r\n",
		"other.jar":   "Class-Path: @/near.jar\rClass-Path: @/b.jar\r",
		"unended.jar": "Class-Path: @/a.jar",
		"section.jar": "Manifest-Version: 1.0\n\nName: x\nClass-Path: @/a.jar\n",
	} {
		writeJar(t, filepath.Join(dir, name), in(manifest))
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "broken.jar"), []byte("text"), 0o666))
	lean := func(args string) string {
		p := &Program{Args: strings.Fields(in("java " + args)), Dir: dir, WorkDir: dir}
		p.NameManifestJars()
		return strings.ReplaceAll(strings.Join(p.Args[1:], " "), dir, "@")
	}
	for args, want := range map[string]string{
		"-Xint -cp @/app.jar:@/other.jar Main": "-Xint -cp @/app.jar:@/other.jar:@/a.jar:@/b.jar Main",
		"-classpath ./app.jar:@/b.jar:@ Main":  "-classpath ./app.jar:@/b.jar:@/a.jar:@ Main",
	} {
		assert.Equal(t, want, lean(args))
	}
	for _, args := range []string{
		"-cp app.jar Main", "-cp @:@/app.jar Main", "-jar @/app.jar", "Main -cp @/app.jar", "Main", "-cp @/section.jar:@/unended.jar:@/broken.jar:@/none.jar Main",
	} {
		assert.Equal(t, args, lean(args))
	}

	writeJar(t, filepath.Join(dir, "app.jar"), in("Class-Path: @/b.jar\n"))
	assert.Equal(t, "-cp @/app.jar:@/b.jar Main", lean("-cp @/app.jar Main"), "the jar has been built again")
}
