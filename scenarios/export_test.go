package scenarios

import "github.com/zoobreak/zoobreak/history"

// IgnoredSettings returns the warnings about the settings of a plan that have no effect.
func IgnoredSettings(s *Scenario, p *Plan) []history.Warning { return s.bind(p).ignoredSettings() }
