//go:build unix

package readme

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// script returns the steps of a job as one script for a runner that has no zoobreak yet.
func (j job) script(variables string) string {
	lines := []string{"set -e; PATH=/usr/bin:/bin RUNNER_TEMP=$PWD/runner GITHUB_PATH=$PWD/path", "ARCHIVE=file://$(echo $PWD/dist/*.tar.gz)", variables}
	for _, s := range j.Steps {
		if s.Run != "" {
			lines = append(lines, s.Run, `PATH=$(tail -1 "$GITHUB_PATH"):$PATH`)
		}
	}
	return strings.Join(lines, "\n")
}

func TestTheWorkflowsOfPrograms(t *testing.T) {
	slowtest.LongOnly(t, "it installs the archive, and hunts in four shards")
	t.Parallel()
	pull, night := jobsOf(t, "github-program-pull-request.yml")["test"], jobsOf(t, "github-program-nightly.yml")
	for name, target := range map[string]string{"program": "--clients 1 -- sh worker.sh", "file": "-- system.yaml"} {
		t.Run(name, func(t *testing.T) {
			if !netns.Enter(t) {
				return
			}
			x := openTutorial(t, "docs/ci/README.md", "curl --version")
			out, err := x.dist("FORMATS=archive")
			require.NoError(t, err, out)
			run := func(j job, variables string, code int, text string) {
				t.Helper()
				x.write("job.sh", j.script("TARGET='"+target+"' SEEDS=1..4 "+variables))
				x.expect("bash job.sh", code, text)
			}
			x.write("system.yaml", "roles: [{name: client, command: sh worker.sh}]\n")
			x.write("worker.sh", "echo zoobreak: always sound true; sleep 999\n")
			run(pull, "", 0, "4 seeds")

			x.write("worker.sh", "echo zoobreak: always sound false; sleep 999\n")
			for _, shard := range []string{"1", "2", "3", "4"} {
				run(night["hunt"], "SHARD="+shard, 0, "assert-always")
			}
			run(night["merge"], "", 1, "4 runs from 4 files")
			require.FileExists(t, filepath.Join(x.dir, "zoobreak-out", "index.html"))

			x.expect("zoobreak plans zoobreak-plans --add shards/1/*-assert-always-*", 0, "kept")
			run(pull, "", 1, "1 plan: 1 fail")
		})
	}
}
