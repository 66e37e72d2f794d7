package spec_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
)

func TestTheDateOfAFileIsInItsPlans(t *testing.T) {
	realproc.Need(t)
	name := filepath.Join(t.TempDir(), "dated.yaml")
	dateOrError := func(date string) string {
		require.NoError(t, os.WriteFile(name, []byte("roles: [{name: a, command: sleep 1}]\ndate: "+date), 0o666))
		s, _, err := readShortFile(name)
		if err != nil {
			return err.Error()
		}
		return s.Draw(1).Date.Format(time.RFC3339)
	}
	for date, want := range map[string]string{
		"":                          "2026-01-01T00:00:00Z",
		"2031-05-06":                "2031-05-06T00:00:00Z",
		"'2031-05-06 09:30'":        "2031-05-06T09:30:00Z",
		"2031-05-06T09:30:00+02:00": "2031-05-06T07:30:00Z",
		"6 May 2031":                "2031-05-06T00:00:00Z",
		"today":                     `line 2, date: "today" is not a date such as`,
		"05/06/2031":                "is not a date such as",
		"2031":                      "is not a date such as",
		"1999-12-31":                "line 2, date: 1999-12-31 is not 2000-01-01 to 2100-01-01",
	} {
		assert.Contains(t, dateOrError(date), want)
	}
}
