package reports

import (
	"fmt"
	"strconv"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// guestText describes a fact that only runs with guests have. It returns "" for any other.
func guestText(f *history.Fact) string {
	path := name(string(f.Path))
	switch f.Kind {
	case history.Returned:
		return "returns"
	case history.DeclaredRegistered:
		return "declares that it is registered at " + path
	case history.DeclaredLeader:
		if f.Guest != nil && f.Guest.Token != 0 {
			path += fmt.Sprintf(" (token %d)", f.Guest.Token)
		}
		return "declares that it leads " + path
	case history.DeclaredNotLeader:
		return "declares that it does not lead " + path
	case history.AcquireBegan:
		return "begins to wait for " + path
	case history.ProgressAwaited:
		return "stops waiting for progress"
	case history.SetupCompleted:
		return "reports that the set-up is complete"
	case history.Retracted:
		return "retracts its declarations about " + path
	}
	switch {
	case f.Guest == nil:
		return ""
	case f.Kind == history.FinalCheckEnded && f.Guest.Failure != nil:
		return noted("fails", f.Guest.Failure.Exit)
	case f.Guest.Failure != nil:
		return failureText(f.Guest.Failure)
	case f.Guest.Group != nil:
		return groupText(f.Kind, f.Guest.Group)
	}
	return detailText(f, path)
}

func detailText(f *history.Fact, path string) string {
	switch g := f.Guest; f.Kind {
	case history.NodeChanged:
		if isOfService(f) {
			return changeText(g, path) + changeCause(f)
		}
		return changeText(g, path) + " (zxid " + f.Zxid.String() + ")"
	case history.WatchFired:
		return fmt.Sprintf("gets the watch event %s %s", g.Event, path)
	case history.Dialed:
		if g.Error != "" {
			return fmt.Sprintf("fails to dial %s (%s)", name(g.Address), name(g.Error))
		}
		return "dials " + name(g.Address)
	case history.DeclaredData:
		return fmt.Sprintf("sees %s as %s", path, contentText(g))
	case history.DeclaredChildren:
		return fmt.Sprintf("sees the children of %s as [%s]", path, listed(g.Children, " ", 0))
	case history.TestFailed:
		if g.Since < f.At {
			return fmt.Sprintf("fails an assertion (after %s)", g.Since)
		}
		return "fails an assertion"
	case factkind.DeclaredPermits:
		return "declares that " + path + " has " + printable.Count(g.Permits, "permit")
	case history.LeaseGranted:
		return fmt.Sprintf("is granted a lease of %s, which lasts at least until %s", g.TTL, g.Since.Add(g.TTL))
	case history.FinalCheckEnded:
		return "succeeds"
	case history.AssertionEvaluated:
		return "evaluates the assertion " + strconv.Quote(g.Data)
	case history.AssertionUnreadable:
		return noted("has written an assertion that cannot be read", g.Error)
	case history.RecoveryOverdue:
		return "stops waiting for the service to recover"
	case factkind.ReadyAgain:
		return "is ready again"
	case factkind.ReadyLate:
		return fmt.Sprintf("was ready again only at %s", g.Since.Add(g.Patience))
	case factkind.NotReadyAgain:
		return noted("is not ready again", g.Error)
	case history.ConnectionsListed:
		return "has " + printable.Count(len(g.Connections), "connection")
	case history.Settled:
		return "checks the declarations"
	case history.Census:
		return "lists the goroutines and connections that are left"
	}
	return flowText(f, path)
}

// failureText describes how a real process failed. The message of a crash is in the output that precedes it.
func failureText(x *history.ProcessFailure) string {
	switch x.Kind {
	case history.Crashed:
		if x.KeepsExiting {
			return noted("does not stay up", x.Message)
		}
		if x.Test != nil {
			return "fails the test " + name(x.Test.Name) + ", and ends with " + name(x.Exit)
		}
		text := "crashes with " + name(x.Exit)
		if x.Exception != "" {
			text += ", after " + name(x.Exception)
		}
		if x.Place != "" {
			text += " in " + name(x.Place)
		}
		if x.Caller != "" {
			text += ", called by " + name(x.Caller)
		}
		return text
	case history.Hung:
		return noted("is still running", x.Message)
	case history.AlwaysFailed, history.UnreachableReached:
		return name(x.AssertionText())
	case history.BadDeclaration:
		return noted("prints a declaration that cannot be read", x.Message)
	}
	return noted("declares a failure", x.Message)
}

func groupText(kind history.FactKind, g *history.Group) string {
	switch {
	case kind == history.Spinning && g.Thread != "":
		return fmt.Sprintf("has been spinning in its thread %q", g.Thread)
	case kind == history.Spinning:
		return fmt.Sprintf("loops without blocking at %s", g.Top())
	case kind == history.StackPrinted:
		return threadText(g)
	case kind == history.LeftOpen && g.Port != 0:
		return fmt.Sprintf("had %s to port %d open before it was told to stop", printable.Count(g.Count, "connection"), g.Port)
	case kind == history.LeftOpen:
		return fmt.Sprintf("has %s open, dialed at %s", printable.Count(g.Count, "connection"), g.Top())
	case g.Main:
		return fmt.Sprintf("is blocked (%s) at %s", g.State, g.Top())
	}
	return fmt.Sprintf("has %s blocked (%s) at %s", printable.Count(g.Count, "goroutine"), g.State, g.Top())
}
