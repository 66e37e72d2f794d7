//go:build linux

package main_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestASavedPlanCanShowWhatAFileExpects(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{
		"app.py":       reactsToLoss,
		"program.yaml": "roles: [{name: app, command: python3 app.py 1/0}]\nfaults: {max: 0}\nexpects: process-crash",
	})
	r := zoobreak("hunt", "program.yaml", "--plans=.", "--seeds=1")
	assert.Contains(t, r.out, "is expected to be violated", "no seed loses data")
	writeRealPlan(t, dir, "", "8s", redeploy)
	r = zoobreak("hunt", "program.yaml", "--plans=.", "--seeds=1")
	assert.Zero(t, r.code, r.out+r.err)
}
