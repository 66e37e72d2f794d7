package spec

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/defaults"
)

// date is what the wall clocks show when a run begins. Without a zone it is in UTC, so it means the same on every machine.
type date struct{ time.Time }

// dateLayouts are those of YAML and ISO 8601, with a blank in place of the T, and others in which day and month cannot be confused.
var dateLayouts = []string{
	"2006-1-2", "2006-1-2 15:04", "2006-1-2 15:04Z07:00", "2006-1-2 15:04:05", "2006-1-2 15:04:05 UTC",
	"2006-1-2 15:04:05Z07:00", "2006-1-2 15:04:05Z0700", "2006-1-2 15:04:05Z07", "2006-1-2 15:04:05 Z07:00", "2006-1-2 15:04:05 Z0700",
	"2006/1/2", "2 Jan 2006", "2 January 2006", "Jan 2, 2006", "January 2, 2006",
}

func (d *date) UnmarshalJSON(b []byte) error {
	if string(b) == "null" {
		return nil
	}
	var text string
	_ = json.Unmarshal(b, &text) // any other type fits no layout
	at, ok := parseDate(strings.ToUpper(strings.TrimSpace(text)))
	if !ok {
		return fmt.Errorf("%.60s is not a date such as 2027-03-31 or 2027-03-31T12:00:00Z; "+
			"it must be a fixed one, so that a seed gives the same run on any day", b)
	}
	if at.Before(defaults.FirstDate) || at.After(defaults.LastDate) {
		return fmt.Errorf("%s is not %s to %s", text, defaults.FirstDate.Format(time.DateOnly), defaults.LastDate.Format(time.DateOnly))
	}
	d.Time = at.UTC()
	return nil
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
