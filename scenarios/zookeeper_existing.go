package scenarios

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim"
)

// losesReplies reports whether the scenario is an existing test in the mode lost-replies.
func (s *Scenario) losesReplies() bool {
	return s.Service == noService && s.Settings.Has(settings.LostReplies)
}

// localServer returns the server of a plan with LocalServer, or nil. Like one that the test had started, it adds nothing to the history.
func (p *Plan) localServer() sim.Boot {
	if !p.LocalServer {
		return nil
	}
	w := World{Servers: []string{sim.ServerHost(1)}, hasCommands: true, hasTTLNodes: true, answersWords: true, longestSession: deploy.MaxSession}
	w.Modes.Standalone = true
	if !p.Modes.ZooKeeper.IsLegacy() { // the server of those plans ignored their version
		w.Modes.ZooKeeper = p.Modes.ZooKeeper
	}
	boot := bootServer(w, 1)
	return func(env sim.Env, now clock.Now) (sim.Server, error) {
		env.Evidence = func(history.Fact) {}
		return boot(env, now)
	}
}
