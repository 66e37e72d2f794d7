package compat

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// pin is a line of a file in testdata/pinned: a plan, and what a released build made of it. Its plan and its digest never change.
type pin struct {
	File       string // the scenario
	Verdict    string // the oldest pins have none
	Digest     string
	Signatures []string
	Plan       json.RawMessage
}

// The pins without a verdict were recorded with the command, so they are replayed with it too. Package pins replays all.
func TestPinnedPlansKeepTheirDigestsAndSignatures(t *testing.T) {
	t.Parallel()
	need(t, "cc and the kernel's headers", `echo '#include <asm/unistd.h>' | cc -E -`)
	dir := buildPinnedPrograms(t)
	files := filesBelow(t, dir, ".jsonl")
	require.NotEmpty(t, files)
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		for i, p := range decodeLines[pin](t, output{stdout: content}) {
			if p.Verdict != "" {
				continue
			}
			t.Run(fmt.Sprintf("%s:%d:%s", filepath.Base(file), i+1, p.File), func(t *testing.T) {
				require.NoError(t, os.WriteFile(filepath.Join(dir, "plan.json"), p.Plan, 0o666))
				z := cli{t: t, path: binary, dir: dir, offline: true, env: []string{"XDG_CACHE_HOME=" + filepath.Join(dir, "cache")}}
				run := z.run("run", p.File, "--plan", "plan.json", "--json")
				assert.Equal(t, p.Digest, digestIn(t, run))
				assert.ElementsMatch(t, p.Signatures, signaturesIn(t, run, p.Signatures...))
			})
		}
	}
}

// buildPinnedPrograms returns a copy of testdata/pinned, with its programs and its container image.
func buildPinnedPrograms(t *testing.T) string {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/pinned")))
	require.NoError(t, execute(dir, "sh", "build.sh"))
	return dir
}

// digestIn returns the digest of the first run.
func digestIn(t *testing.T, out output) string {
	t.Helper()
	for _, run := range decodeLines[runLine](t, out) {
		if run.Digest != "" {
			return run.Digest
		}
	}
	require.Fail(t, "no run has a digest", "%s", out.stderr)
	return ""
}
