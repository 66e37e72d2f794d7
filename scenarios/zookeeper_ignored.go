package scenarios

import (
	"cmp"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// This file warns of the knobs and modes of a plan that have no effect in its scenario.

// serverSort is a set of the kinds of servers that a scenario can have.
type serverSort int

const (
	plainServers    serverSort = 1 << iota // built in, for built-in clients that know no modes, and in the plans of earlier engines
	guestsServers                          // built in, for guests
	rawServers                             // built in, with every mode
	apacheServers                          // Apache's
	apacheUnset                            // Apache's beside a user's servers, in the plans of earlier engines
	withoutEnsemble                        // only guests, which are told nothing of a plan

	builtInServers = plainServers | guestsServers | rawServers
	withModes      = guestsServers | rawServers | apacheServers
)

// hasGuestModes reports whether ZooKeeper's servers obey the modes that do not need the built-in client.
func (b *binding) hasGuestModes() bool { return b.scenario.servesGuests() && !b.rules.IgnoredSettings }

// serverSort returns 0 for a custom service, which decides by itself what to take from its World.
func (b *binding) serverSort() serverSort {
	s := b.scenario
	switch service := s.service(); {
	case service.observed() != nil:
		return apacheServers
	case service.Server == nil && s.System.Ensemble() == 0:
		return withoutEnsemble
	case service.Server == nil && b.rules.IgnoredSettings:
		return apacheUnset
	case service.Server == nil:
		return apacheServers
	case !s.hasZooKeeper():
		return 0
	case service.hasAllModes:
		return rawServers
	case b.hasGuestModes():
		return guestsServers
	}
	return plainServers
}

// serverSetting is a knob or a mode of ZooKeeper's servers.
type serverSetting struct {
	name  string
	isSet bool
	works serverSort
}

func (b *binding) serverSettings() []serverSetting {
	p := b.plan
	k, m := p.Knobs, p.Modes.chosen()
	var ofSweep, ofReconfig, ofLocal serverSort
	if p.LocalServer {
		ofLocal = withoutEnsemble
	}
	if h, _ := b.scenario.service().hooks.(apacheHooks); h.sweep {
		ofSweep = apacheServers
	}
	if b.scenario.service().alwaysReconfigures {
		ofReconfig = plainServers
	}
	const ofBoth = builtInServers | apacheServers
	return []serverSetting{
		{"knobs.snapshot_every", k.SnapshotEvery != 0, ofBoth}, {"knobs.commit_log", k.CommitLog != 0, ofBoth},
		{"knobs.container_check", k.ContainerCheck != 0, ofBoth | apacheUnset}, // which those plans have drawn
		{"knobs.max_session", k.MaxSession != 0, ofBoth}, {"knobs.min_session", k.MinSession != 0, ofBoth},
		{"knobs.max_session_step", k.MaxSessionStep != 0, builtInServers},
		{"knobs.first_counter", k.FirstCounter != 0, builtInServers}, {"knobs.first_sequence", k.FirstSequence != 0, builtInServers},
		{"knobs.first_version", k.FirstVersion != 0, builtInServers}, {"knobs.max_frame", k.MaxFrame != 0, builtInServers},
		{"knobs.send_chunk", k.SendChunk != 0, builtInServers}, {"knobs.send_ahead", k.SendAhead != 0, builtInServers},
		{"knobs.snapshot_bytes", k.SnapshotBytes != 0, builtInServers}, {"knobs.roll_bytes", k.RollBytes != 0, builtInServers},
		{"knobs.outstanding", k.Outstanding != 0, builtInServers}, {"knobs.never_used", k.NeverUsed != 0, guestsServers | rawServers},
		{"knobs.sector", k.Sector != 0, builtInServers}, {"knobs.append", k.Append != 0, builtInServers},
		{"modes.read_only", m.ReadOnly, withModes}, {"modes.skip_acl", m.SkipACL, withModes},
		{"modes.local_sessions", m.LocalSessions, withModes}, {"modes.upgrade_sessions", m.UpgradeSessions, withModes},
		{"modes.quotas", m.Quotas, guestsServers | rawServers}, {"modes.reconfig", m.Reconfig, rawServers | ofSweep | ofReconfig},
		{"modes.growing", m.Growing, rawServers}, {"modes.identities", m.Identities, rawServers},
		{"modes.standalone", m.Standalone, builtInServers}, {"modes.zookeeper", m.ZooKeeper != "", builtInServers | ofSweep | ofLocal},
	}
}

func (sort serverSort) whyIgnored() string {
	switch sort {
	case withoutEnsemble:
		return "it is a setting of ZooKeeper's servers, and this test has none"
	case apacheServers:
		return "Apache's servers do not get it"
	case guestsServers:
		return "it needs the clients of the scenario api-wire"
	}
	return "the servers of this scenario, or of this plan's engine, do not get it"
}

// ignoredSettings returns a warning for each.
func (b *binding) ignoredSettings() (all []history.Warning) {
	s, p := b.scenario, b.plan
	warn := func(name string, ignored bool, why string) {
		if ignored {
			all = append(all, history.Warning{Kind: warnings.SettingIgnored, Subject: name, Message: name + " has no effect: " + why, Remedy: "remove it"})
		}
	}
	k, m, sort := p.Knobs, p.Modes, b.serverSort()
	for _, x := range b.serverSettings() {
		warn(x.name, x.isSet && sort != 0 && x.works&sort == 0, sort.whyIgnored())
	}
	warn("knobs.container_check", k.ContainerCheck != 0 && sort == rawServers && len(s.Workloads) == 0, sort.whyIgnored())
	warn("knobs.max_session_step", k.MaxSessionStep != 0 && k.MaxSession == 0, "it needs knobs.max_session")
	warn("modes.upgrade_sessions", m.UpgradeSessions && !m.LocalSessions, "it needs modes.local_sessions")
	warn("modes.growing", m.Growing && m.Reconfig, "modes.reconfig excludes it")
	warn("knobs.never_used", k.NeverUsed != 0 && sort == guestsServers && k.ContainerCheck == 0, "it needs knobs.container_check")
	warn("knobs.no_zero_tails", k.NoZeroTails && !s.HasGuests(), "it is for the disks of guests")
	warn("knobs.unordered_appends", k.UnorderedAppends && !b.kind.commands, "it is for the disks of real processes")
	const needsGuests = "it is for programs that use ZooKeeper"
	warn("knobs.stock_warnings", k.StockWarnings && !s.servesGuests(), needsGuests)
	warn("knobs.host_names", k.HostNames && s.whyNoHostNames() != "", s.whyNoHostNames())
	warn("judge_failover", p.JudgeFailover && b.quorum() == nil, needsGuests+", without modes.read_only and spares")
	isCut := k.MaxSession > clock.Span(usualLongest) && s.hasZooKeeper() && b.longestSession() == 0
	warn("knobs.max_session above 10s", isCut, "built-in clients, and the plans of engines before 11, get no more")
	isOlder := b.rules.ShortSessions && (cmp.Or(s.sessions.least, k.MinSession) != k.MinSession || cmp.Or(s.sessions.most, k.MaxSession) != k.MaxSession)
	if isOlder {
		all = append(all, history.Warning{
			Kind: warnings.SettingIgnored, Subject: "limits of sessions", Message: "the test's limits of session timeouts do not apply to a plan of an engine before 11",
			Remedy: "hunt again for a new plan, or raise the engine in this one",
		})
	}
	return all
}

// whyNoHostNames says why programs get addresses whatever the knob says, or returns "".
func (s *Scenario) whyNoHostNames() string {
	switch {
	case !s.servesGuests():
		return "it is for programs that use ZooKeeper"
	case !s.systemKind().commands && !s.Exact():
		return "on the stock Go runtime, a library would ask a real name server"
	case s.System.Ensemble() == 0 && s.roleHosts()["zk"] != nil:
		return "a role called zk has the names of the servers"
	}
	return ""
}
