package spec_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
)

// trainingDigest covers many names, because the name of a scenario decides which patterns shape its training plan.
func trainingDigest(s *scenarios.Scenario) string {
	h := sha256.New()
	for i := range 200 {
		s.Name = fmt.Sprint("system-", i)
		h.Write(s.TrainingPlan(6 + i%2).Compact())
	}
	return fmt.Sprintf("%.4x", h.Sum(nil))
}

// The digests are those of the release f92b9bcd. If one changes, stored plans of Java programs may run differently.
func TestTrainingPlansOfReleasedEnginesStayTheSame(t *testing.T) {
	const (
		clients = "name: x\nroles:\n- {name: app, count: 2, command: sleep 9}\n"
		single  = clients + "- {name: web, server: true, command: sleep 9}\n"
		cluster = single + "- {name: db, server: true, count: 3, disk: true, command: sleep 9}\n"
	)
	for _, c := range []struct{ digest, file string }{
		{"0be1442e", clients + "duration: 3s\nwith: [pauses, kills, clocks, moves, data-loss]"},
		{"8eb52631", clients + "duration: 3s\nwith: [pauses]\nfaults: {kinds: [cut]}"},
		{"a03bccbb", single + "duration: 3s"},
		{"e4f35695", cluster + "session_timeout: 3s\nfaults: {spare: [web]}"},
		{"c5be76a3", cluster + "duration: 4s\nwith: [server-clocks, disk-errors, disk-damage]\nactions: [{name: reload, role: db, signal: HUP}]"},
		{"e130e535", cluster + "duration: 3s\nwith: [pauses]\nfaults: {kinds: [isolate, powerloss]}"},
		{"b716f549", cluster + "probe: sleep 0\nwith: [startup-crashes]"},
	} {
		file := filepath.Join(t.TempDir(), "x.yaml")
		require.NoError(t, os.WriteFile(file, []byte(c.file), 0o644))
		s, _, err := readShortFile(file)
		require.NoError(t, err, c.file)
		assert.Equal(t, c.digest, trainingDigest(s), c.file)
	}
	sleep := &scenarios.Command{Args: []string{"sleep", "9"}}
	service := &scenarios.Service{Name: "db", Roles: []scenarios.Role{{Name: "db", Count: 3, Command: sleep}}}
	fromGo := scenarios.Cluster(service, time.Second, 3*time.Second, scenarios.Role{Name: "app", Count: 2, Command: sleep})
	assert.Equal(t, "517e5a43", trainingDigest(fromGo))
}
