package deployment

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichFilesLookShared(t *testing.T) {
	for _, file := range []string{"target/stock.mv.db", "catalog.sqlite3", "counter.txt", "/var/lib/app/blog/template.json"} {
		assert.True(t, looksShared(file), file)
	}
	for _, file := range []string{
		"app.log", "app.log.1", "logs/today.txt", "target/stock.trace.db", "a/__pycache__/m.pyc", ".pytest_cache/v/ids", ".coverage",
		"target/jacoco.exec", "target/surefire-reports/a.txt", "/var/tmp/a", "upload.tmp",
	} {
		assert.False(t, looksShared(file), file)
	}
}
