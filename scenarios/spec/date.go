package spec

import (
	"encoding/json"
	"time"

	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// date is what the wall clocks show when a run begins. Without a zone it is in UTC, so it means the same on every machine.
type date struct{ time.Time }

func (d *date) UnmarshalJSON(b []byte) (err error) {
	if string(b) == "null" {
		return nil
	}
	text := string(b) // any other type than a text fits no layout
	_ = json.Unmarshal(b, &text)
	d.Time, err = settings.ParseDate(text)
	return err
}
