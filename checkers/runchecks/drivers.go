package runchecks

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
)

// DriverDeath returns the warning about a driver that has died. Deaths differ by their exit, their error and its place.
func DriverDeath(f history.ProcessFailure) history.Warning {
	cause := cmp.Or(f.Error, f.Message)
	w := history.Warning{
		Kind: history.DriverDied, Subject: f.Exit + ": " + logline.Shape(cause), Message: "a driver of the workload dies with " + f.Exit,
		Remedy: `catch the error and answer "unknown"; if the client library must survive this, write "fail_on_crash: true" in the workload to get a finding`,
	}
	if f.Place != "" {
		w.Subject += " in " + f.Place
		w.Message += " in " + f.Place
	}
	if cause != "" {
		w.Message += fmt.Sprintf(": %.300s", strings.ToValidUTF8(cause, "?"))
	}
	return w
}
