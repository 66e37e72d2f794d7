package shrink

import "github.com/zoobreak/zoobreak/scenarios"

// usualSettings puts back one knob each. The limits of sessions stay if a test has set them, because they describe its servers.
// Those that are drawn have a step.
var usualSettings = []func(*scenarios.Knobs){
	func(k *scenarios.Knobs) { k.Window = 0 },
	func(k *scenarios.Knobs) { k.Retransmission = 0 },
	func(k *scenarios.Knobs) { k.Connect = 0 },
	func(k *scenarios.Knobs) { k.Sector = 0 },
	func(k *scenarios.Knobs) { k.Append = 0 },
	func(k *scenarios.Knobs) { k.SnapshotEvery = 0 },
	func(k *scenarios.Knobs) { k.CommitLog = 0 },
	func(k *scenarios.Knobs) { k.FirstCounter = 0 },
	func(k *scenarios.Knobs) { k.FirstSequence = 0 },
	func(k *scenarios.Knobs) { k.FirstVersion = 0 },
	func(k *scenarios.Knobs) { k.ContainerCheck = 0 },
	func(k *scenarios.Knobs) { k.SendChunk = 0 },
	func(k *scenarios.Knobs) { k.SendAhead = 0 },
	func(k *scenarios.Knobs) { k.MaxFrame = 0 },
	func(k *scenarios.Knobs) {
		if k.MaxSessionStep != 0 {
			k.MaxSession, k.MaxSessionStep = 0, 0
		}
	},
	func(k *scenarios.Knobs) { k.SnapshotBytes = 0 },
	func(k *scenarios.Knobs) { k.RollBytes = 0 },
	func(k *scenarios.Knobs) { k.Outstanding = 0 },
	func(k *scenarios.Knobs) { k.NeverUsed = 0 },
	func(k *scenarios.Knobs) { k.Turns = false },
	func(k *scenarios.Knobs) { k.IllegalOneIn = 0 },
	func(k *scenarios.Knobs) { k.TCPBackoff = false },
	func(k *scenarios.Knobs) { k.NoZeroTails = false },
	func(k *scenarios.Knobs) { k.UnorderedAppends = false },
	func(k *scenarios.Knobs) { k.HostNames = false },
}

// usualModes puts back one each.
var usualModes = []func(*scenarios.Modes){
	func(m *scenarios.Modes) { m.ReadOnly = false },
	func(m *scenarios.Modes) { m.LocalSessions, m.UpgradeSessions = false, false },
	func(m *scenarios.Modes) { m.Quotas = false },
	func(m *scenarios.Modes) { m.Reconfig = false },
	func(m *scenarios.Modes) { m.Growing = false },
	func(m *scenarios.Modes) { m.Identities = false },
	func(m *scenarios.Modes) { m.Standalone = false },
	func(m *scenarios.Modes) { m.SkipACL = false },
}
