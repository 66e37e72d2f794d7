package reports

import (
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// recoveries describe the requests that a selector such as "renewed" stands for.
var recoveries = map[string]string{"reconnected": "after a reconnect", "renewed": "in a new session", "restarted": "after a restart"}

// selectorText describes the selector of a class or of a step, such as "exists:/lock=own;delete:/lock".
func selectorText(selector string) string {
	var context []string
	first, rest, _ := strings.Cut(selector, ":")
	if recovery := recoveries[first]; recovery != "" && rest == "" {
		return "(one of the first " + recovery + ")"
	} else if recovery != "" {
		selector, context = rest, []string{recovery}
	}
	if lead, class, found := strings.Cut(selector, ";"); found {
		if selector = class; strings.Contains(lead, "=") {
			context = append(context, "following "+name(lead))
		}
	}
	if context == nil {
		return name(selector)
	}
	return name(selector) + " (" + strings.Join(context, ", ") + ")"
}

// aimText continues the description of a fault with the step of a recipe that it was aimed at, if any.
func aimText(f *history.Fault) string {
	request := selectorText(f.Request)
	loses := f.Is("reset") && f.Who.Kind == "it"
	switch {
	case (f.On == "holding" || f.On == "staying") && f.Who.Kind == "it":
		return ", during its term"
	case f.On == "waiting" && f.Who.Kind == "it":
		return ", while it and another client wait"
	case f.Request == "":
		return ""
	case f.On == "request" && loses && f.Request == "reaction":
		return ", and the write with which it reacts to a notification is lost"
	case f.On == "request" && loses && f.Request == "withdrawal":
		return ", and its delete is lost"
	case f.On == "request" && loses:
		return ", and its request " + request + " is lost"
	case f.On == "request" || strings.HasPrefix(f.Request, "unguarded:"):
		return ", at the request " + strings.TrimPrefix(request, "unguarded:")
	case f.On == "replying" && loses:
		return ", and the reply to its " + request + " is lost"
	}
	return ", at the reply to " + request
}
