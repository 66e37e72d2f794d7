package reports

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// propertyText describes a fact about a user's property. It returns "" for any other.
func propertyText(f *history.Fact) string {
	if f.Guest == nil {
		return ""
	}
	switch s := f.Guest.Statement; {
	case f.Kind == factkind.PropertiesAwaited:
		return "stops waiting for the properties"
	case f.Kind == factkind.FailoverJudged:
		return "judges the progress while servers were away"
	case f.Kind == factkind.TurnAwaited:
		return "stops waiting for a holder to release its lock"
	case s == nil:
		return ""
	case f.Kind == factkind.DeclaredEventually:
		return fmt.Sprintf("states that %s is %t", quotedName(s.Name), s.Holds)
	case f.Kind == factkind.DeclaredWithin:
		return fmt.Sprintf("states that %s is due for %s within %s", quotedName(s.Name), quotedName(s.ID), s.Limit)
	case f.Kind == factkind.AttemptBegan:
		return "attempts " + quotedName(s.Name)
	case f.Kind == factkind.AttemptSucceeded:
		return "succeeds at " + quotedName(s.Name)
	case f.Kind == factkind.AttemptLeft:
		return "leaves " + quotedName(s.Name) + " without a result"
	case f.Kind == factkind.AttemptFailed:
		return fmt.Sprintf("fails at %s: %s", quotedName(s.Name), quotedName(f.Guest.Error))
	default:
		return fmt.Sprintf("states that %s has happened for %s", quotedName(s.Name), quotedName(s.ID))
	}
}

func quotedName(text string) string { return name(fmt.Sprintf("%q", text)) }
