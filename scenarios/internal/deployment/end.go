package deployment

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// DescribeEnd adds what is known of the processes and the workload to the end of a history.
func (d *Deployment) DescribeEnd(end *history.End) {
	end.HostNames = d.hostNames()
	if end.Setup != nil {
		end.Setup.Host = d.hostNameOf(end.Setup.Process)
		d.suggestDate(end.Setup)
		end.Abort = &history.Abort{Kind: history.SetupFailed, Message: end.Setup.What()}
	}
	end.DiedAtStart, end.FilesLost = d.diedAtStart, d.filesLost()
	end.Uses, end.BackgroundCrashes = d.uses(), d.backgroundCrashes()
	for _, g := range d.guests {
		end.ProvokedCrashes = append(end.ProvokedCrashes, g.ProvokedCrashes()...)
	}
	if end.Complete() {
		end.FailedLoad = d.failedLoad()
	}
	for _, g := range d.servers {
		if e, found := g.StorageError(); found {
			end.StorageErrors = append(end.StorageErrors, e)
		}
	}
	end.NothingReadBack, end.LossConfirmed = d.claims.nothingReadBack, d.claims.lossConfirmed
	end.Warnings = slices.Concat(end.Warnings, d.claims.run.Warnings(), d.options.Archives.warnings())
	end.Warnings = slices.Concat(end.Warnings, d.missingPoints(), d.unwatchedFutures(), d.unreadPythons())
}

// unreadPythons warns of the first Python whose threads were delayed without knowledge of its stacks.
func (d *Deployment) unreadPythons() []history.Warning {
	for _, g := range d.guests {
		if r, found := g.UnreadPython(); found {
			lost := "delays are not aimed at your functions or your log, because " + r.Reason
			return []history.Warning{warnings.ModeLost("threads", r.Name, lost, "use a standard build of CPython that this release of zoobreak can read")}
		}
	}
	return nil
}

// missingPoints warns of the first JVM whose threads could not be delayed in all its code.
func (d *Deployment) missingPoints() []history.Warning {
	for i, g := range d.guests {
		if r, found := g.PointsProblem(); found {
			const lost = "on %s, threads of the role %s could not be delayed at all monitors, fields and calls, because %s"
			return []history.Warning{{
				Kind: warnings.ToolchainLimit, Subject: d.roles[i], Message: fmt.Sprintf(lost, r.Name, d.roles[i], r.Reason),
				Remedy: "use a HotSpot JVM of Java 8 to 25, without a limit on its virtual memory",
			}}
		}
	}
	return nil
}

// unwatchedFutures warns of the first JVM whose executors could not be watched.
func (d *Deployment) unwatchedFutures() []history.Warning {
	for _, g := range d.guests {
		if r, found := g.UnwatchedFutures(); found {
			lost := "a task of an executor can fail unnoticed, because " + r.Reason
			w := warnings.ModeLost("the check for unread futures", r.Name, lost, "use a HotSpot JVM of Java 8 to 25")
			w.Kind = warnings.MachineLimit // no test asks for it
			return []history.Warning{w}
		}
	}
	return nil
}

// Describe adds to an outcome how the processes started and ended, and what they declared.
func (d *Deployment) Describe(log *history.Log, out *outcome.Outcome) {
	out.Calls, out.Endings, out.Declared = d.trappedCalls(), d.endings(), d.declared()
	out.Writes = d.writeSites()
	d.describeStart(log, out)
}

// trappedCalls counts the system calls that the real processes have made.
func (d *Deployment) trappedCalls() (n uint64) {
	for _, g := range d.guests {
		n += g.Calls()
	}
	return n
}

// endings says how the real processes of each role ended.
func (d *Deployment) endings() (all outcome.Endings) {
	servers := d.scenario.Servers
	for i, role := range slices.Concat(servers, d.scenario.Clients) {
		if role.Command == nil || role.Instance != 1 {
			continue
		}
		e := outcome.RoleEnding{Role: role.Name, Server: i < len(servers)}
		e.MustFinish = !e.Server && role.Command.Finish
		if role.Name == driver.Role {
			e.Died = d.workload.deaths
		}
		for k, g := range d.guests {
			if !e.Server && d.roles[k] == role.Name && g.Terminated() {
				e.Terminated++
			}
			if e.Server && d.roles[k] == role.Name && g.HasListened() {
				e.Unread = d.scenario.System.MayBeUnreadReplica(role.Name)
			}
		}
		all = all.Add(outcome.Endings{e})
	}
	return all
}

// declared returns what the real processes of each role have declared.
func (d *Deployment) declared() (all outcome.Declared) {
	for i, g := range d.guests {
		all = all.Add(g.Declared(d.roles[i]))
	}
	return all
}

func (d *Deployment) backgroundCrashes() (all []recorded.BackgroundCrash) {
	for _, g := range d.guests {
		all = append(all, g.BackgroundCrashes()...)
	}
	sorting.Stable(all, func(a, b recorded.BackgroundCrash) int { return cmp.Compare(a.At, b.At) })
	return all
}

// hostNameOf returns the name in the scenario file of the guest that the history calls, say, "server 1". It is "" without one.
func (d *Deployment) hostNameOf(guestName string) string {
	return d.hostNames()[d.plan.GuestNumber(guestName)]
}
