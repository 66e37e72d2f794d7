package reports

import (
	"regexp"
	"strconv"
)

var (
	numberedClient = regexp.MustCompile(`\bclient \d+\b`)
	clauseTimes    = regexp.MustCompile(`^at \S+( on \S+( of ((server|client) )?\S+)? \d+)?( for \S+)? `)
)

// Clause names the clients in the text of a fault as reports do.
//
// Deprecated: use the String method of history.Fault.
func Clause(note string) string {
	return numberedClient.ReplaceAllStringFunc(note, func(s string) string {
		if n, err := strconv.Atoi(s[len("client "):]); err == nil {
			return ClientName(n)
		}
		return s
	})
}

// ShortClause is Clause without the trigger and the times.
//
// Deprecated: use the Short method of history.Fault.
func ShortClause(note string) string { return Clause(clauseTimes.ReplaceAllString(note, "")) }
