package deployment

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// A run begins on a fixed date, so a certificate that was made after that date is not yet valid in it.

// notYetValid is how OpenSSL, Go, Node, Java and rustls say so.
var notYetValid = []string{
	"certificate is not yet valid", "has expired or is not yet valid", "CERT_NOT_YET_VALID",
	"CertificateNotYetValidException", "NotValidYet", "certificate not valid yet",
}

func complainsOfDate(line string) bool {
	hasExpired := strings.Contains(line, " is after ") // Go has one message for both
	return !hasExpired && slices.ContainsFunc(notYetValid, func(words string) bool { return strings.Contains(line, words) })
}

func (d *Deployment) dateTooEarly() history.Warning {
	return history.Warning{
		Kind:    warnings.InputSuspect,
		Message: "a program finds a certificate not yet valid: the simulated clocks start on " + d.plan.Date.Format(time.DateOnly),
		Remedy:  "give the setting date a day after the one on which the certificate was made",
	}
}

// suggestDate adds that warning to a set-up error, which is shown without the run's warnings.
func (d *Deployment) suggestDate(e *history.SetupError) {
	x := d.dateTooEarly()
	if d.warnedOfDate || slices.ContainsFunc(e.Output, complainsOfDate) || complainsOfDate(e.Cause) {
		e.Notes = slices.Insert(e.Notes, 0, x.Message+"; "+x.Remedy)
	}
}
