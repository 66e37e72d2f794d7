package properties

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichPathAMissingOneMayMean(t *testing.T) {
	existing := []string{"/app", "/app/done", "/app/done/job", "/app/lock", "/app/shard1", "/masters", "/masters/m1"}
	for missing, want := range map[string]string{
		"/master": "/masters", "/Masters/*": "/masters", "/app/locks/a": "/app/lock", "/lock": "/app/lock", "/prod/masters": "/masters",
		"/app/dead": "", "/app/dead/job": "", "/app/lost": "", "/app/shard2": "", "/dead-letters": "", "/app/*/x": "", "/*": "",
	} {
		assert.Equal(t, want, similarPath(missing, existing), missing)
	}
}
