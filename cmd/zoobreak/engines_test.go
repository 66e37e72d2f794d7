package main_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// What the files of docs/ci are asked to hunt here, and what all their shards together say of it.
var smallHunt = []string{"regist*", "--seeds", "1..40"}

const allMerged = "40 runs from 4 files"

// onPath runs a command that finds the program by its name.
func onPath(t *testing.T, dir string, env []string, command ...string) result {
	c := exec.Command(command[0], command[1:]...)
	c.Dir, c.Env = dir, append(os.Environ(), append(env, "PATH="+filepath.Dir(binary)+string(filepath.ListSeparator)+os.Getenv("PATH"))...)
	return run(t, c)
}

func huntByScript(t *testing.T, name string) {
	script, err := filepath.Abs(filepath.Join("../../docs/ci", name))
	require.NoError(t, err)
	dir := t.TempDir()
	r := onPath(t, dir, nil, append([]string{"sh", script}, smallHunt...)...)
	report, err := os.ReadFile(filepath.Join(dir, "shards", "report.txt"))
	require.NoError(t, err, r.err)
	require.Contains(t, string(report), allMerged)
	require.Zero(t, r.code, "%s%s", r.err, report)
}

func TestAHuntByGNUParallel(t *testing.T) {
	t.Parallel()
	long(t)
	if exec.Command("parallel", "--version").Run() != nil { // that of moreutils has none
		t.Skip("it needs GNU parallel")
	}
	huntByScript(t, "parallel.sh")
}

func TestAHuntBySlurm(t *testing.T) {
	slowtest.LongOnly(t, "it submits jobs")
	if os.Getenv("ZOOBREAK_SLURM") == "" {
		t.Skip("it needs the cluster of scripts/slurm.sh")
	}
	huntByScript(t, "slurm.sh")
}

// No cluster is at hand: the command of each pod is run as the controller of indexed jobs would have it run.
func TestAHuntAsAnIndexedJob(t *testing.T) {
	t.Parallel()
	long(t)
	var job struct {
		Spec struct {
			Completions int
			Template    struct {
				Spec struct {
					Containers []struct {
						Command []string
						Env     []struct{ Name, Value string }
					}
				}
			}
		}
	}
	text, err := os.ReadFile("../../docs/ci/kubernetes.yml")
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal(text, &job))
	pod, dir := job.Spec.Template.Spec.Containers[0], t.TempDir()
	for i := range job.Spec.Completions {
		env := []string{fmt.Sprint("JOB_COMPLETION_INDEX=", i), pod.Env[0].Name + "=" + pod.Env[0].Value}
		require.NotZero(t, onPath(t, dir, env, append(pod.Command, "no-such-scenario")...).code)
		r := onPath(t, dir, env, append(pod.Command, smallHunt...)...)
		require.Zero(t, r.code, r.err)
	}
	r := onPath(t, dir, nil, "sh", "-c", "zoobreak merge shards/*.json")
	require.Contains(t, r.out, allMerged)
	require.Zero(t, r.code, r.out)
}
