package worker

import (
	"os/exec"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/trial"
)

func TestAWorkerRefusesACommandOfAnotherVersion(t *testing.T) {
	for request, upgrade := range map[string]string{
		`{"scenario":"servers","seed":3}`:               "upgrade the command",
		`{"scenario":{"name":"servers"},"protocol":99}`: "upgrade the module ",
	} {
		all := lines(t, request, request)
		require.Len(t, all, 1, "it runs nothing")
		require.Contains(t, all[0].Error, upgrade)
		require.NotContains(t, all[0].Error, "\n")
	}
}

func TestAPoolRefusesAWorkerOfAnotherVersion(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the workers are shell scripts")
	}
	const older, newer = "upgrade the module ", "upgrade the command"
	for script, upgrade := range map[string]string{
		`echo '{"outcome":{"verdict":"pass"}}' >&4`:                           older,
		`echo '{"slow":true}' >&4; exec sleep 600`:                            older,
		`case $line in *servers*) exit 2;; esac; echo '{"error":"plan"}' >&4`: older, // the run crashes, and the probe is answered
		`echo '{"protocol":99,"error":{}}' >&4`:                               newer,
	} {
		p := NewPool(1, func() *exec.Cmd { return exec.Command("sh", "-c", "read -r line <&3; "+script) })
		_, err := p.Run(trial.New("servers", trial.Source{}, 0))
		p.Close()
		require.ErrorAs(t, err, new(*trial.RefusedError), script)
		require.ErrorContains(t, err, upgrade, script)
	}
}
