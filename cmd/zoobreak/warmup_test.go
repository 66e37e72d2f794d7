package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

const warmSet = `zookeeper: 1
roles:
  - {name: app, server: true, depends_on: [zookeeper], ready: 8080, command: java -cp CLASSES Warm}
workload:
  kind: set
  http: {add: "GET http://$HOST:8080/add?$VALUE", read: "GET http://$HOST:8080/read"}
faults: {max: 0}
duration: 3s
`

// The server has compiled its handler, and most of ZooKeeper's client, long before its last request.
func TestAServerThatHasWarmedUpKeepsItsCallSites(t *testing.T) {
	const classPath = "/usr/share/java/zookeeper.jar:/usr/share/java/zookeeper-jute.jar:/usr/share/java/slf4j-api.jar:classes"
	l := enterLibrary(t, []string{"/usr/bin/javac", "/usr/share/java/zookeeper.jar"}, "warm.yaml")
	if l == nil {
		return
	}
	l.addSource("Warm.java", "-cp", classPath)
	require.NoError(t, os.WriteFile(filepath.Join(l.dir, "warm.yaml"), []byte(strings.Replace(warmSet, "CLASSES", classPath, 1)), 0o666))
	r := l.zoobreak("hunt", "--seeds", "1..2", "--workers", "1", "--shrink", "0")
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, `read "999999"`)

	log, writesOfProbe, requests := l.firstHistory(r.out), 0, 0
	for _, op := range log.Ops {
		if op.Kind == history.Operation && op.Name == "add" && op.Client == 0 && op.Status == history.OK {
			writesOfProbe++
		}
		if op.Client < 0 && strings.HasPrefix(string(op.Path), "/line-28") {
			stack := log.Annotations.Stack(log.Annotations.SiteOf(op.Call))
			require.NotEmpty(t, stack, "request %d", requests)
			assert.Equal(t, 28, stack[0].Number)
			requests++
		}
	}
	assert.Equal(t, 1+50+1, writesOfProbe, "for readiness, the warm-up and the final read")
	assert.Greater(t, requests, writesOfProbe)
}
