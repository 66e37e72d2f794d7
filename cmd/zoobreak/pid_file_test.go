package main_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// strictServer makes the name of its PID file durable, but not the content, and refuses to start if that is missing.
const strictServer = `roles:
- name: db
  server: true
  disk: true
  dir: /simdisk
  command: |
    if [ -e db.pid ] && ! grep -q 1 db.pid; then echo "FATAL: db.pid is empty"; exit 1; fi
    : > db.pid; sync db.pid; echo 1 >> db.pid; exec sleep 9999
probe: 'true'
`

func TestABlankPIDFileIsRemovedUnlessAllChecksAreOn(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{
		"default.yaml": strictServer,
		"strict.yaml":  strictServer + "checks: all\n",
		"data.yaml":    strings.ReplaceAll(strictServer, "db.pid", "db.state"),
	})
	hunt := func(file string) result { return zoobreak("hunt", "--seeds", "1..8", "--shrink", "0", file) }
	r := hunt("default.yaml")
	assert.Contains(t, r.out, "has left /simdisk/db.pid blank")
	assert.NotContains(t, r.out, "rule process-crash")
	assert.Contains(t, hunt("strict.yaml").out, "rule process-crash")
	assert.Contains(t, hunt("data.yaml").out, "rule process-crash")
}
