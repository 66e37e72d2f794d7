package settings

import (
	"fmt"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// date is in UTC unless it names a zone, so it means the same on every machine.
type date struct{ to *time.Time }

func (date) form() string { return "date" }

func (v date) set(text string) (err error) {
	*v.to, err = ParseDate(text)
	return err
}

func (v date) String() string {
	if v.to.IsZero() {
		return ""
	}
	return v.to.UTC().Format(time.RFC3339Nano)
}

// dateLayouts are those of YAML and ISO 8601, with a blank in place of the T, and others in which day and month cannot be confused.
var dateLayouts = []string{
	"2006-1-2", "2006-1-2 15:04", "2006-1-2 15:04Z07:00", "2006-1-2 15:04:05", "2006-1-2 15:04:05 UTC",
	"2006-1-2 15:04:05Z07:00", "2006-1-2 15:04:05Z0700", "2006-1-2 15:04:05Z07", "2006-1-2 15:04:05 Z07:00", "2006-1-2 15:04:05 Z0700",
	"2006/1/2", "2 Jan 2006", "2 January 2006", "Jan 2, 2006", "January 2, 2006",
}

// ParseDate reads a date on which a run can begin.
func ParseDate(text string) (time.Time, error) {
	at, ok := parseDate(strings.ToUpper(strings.TrimSpace(text)))
	if !ok {
		return at, fmt.Errorf("%.60q is not a date such as 2027-03-31 or 2027-03-31T12:00:00Z; "+
			"it must be a fixed one, so that a seed gives the same run on any day", text)
	}
	if at.Before(defaults.FirstDate) || at.After(defaults.LastDate) {
		return at, fmt.Errorf("%s is not %s to %s", text, defaults.FirstDate.Format(time.DateOnly), defaults.LastDate.Format(time.DateOnly))
	}
	return at.UTC(), nil
}

func parseDate(text string) (time.Time, bool) {
	for _, layout := range dateLayouts {
		for _, separator := range []string{" ", "T"} {
			if at, err := time.Parse(strings.Replace(layout, " ", separator, 1), text); err == nil {
				return at, true
			}
		}
	}
	return time.Time{}, false
}
