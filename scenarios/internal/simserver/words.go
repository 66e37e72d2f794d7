package simserver

import (
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/host"
	"github.com/zoobreak/zoobreak/server/gate"
	"github.com/zoobreak/zoobreak/server/status"
)

// WithWords is a Server that answers all four-letter words, as the real one does with 4lw.commands.whitelist=*. Its figures are
// those of the simulation.
type WithWords struct {
	Server
	gate         *gate.Gate
	cfg          node.Config
	started, now clock.Now
}

// BootWithWords starts such a server.
func BootWithWords(cfg node.Config, env host.Env, now clock.Now) (*WithWords, error) {
	s := &WithWords{cfg: cfg, started: now, now: now}
	settings := gate.Config{
		Ports: []net.Port{host.ClientPort, host.QuorumPort, host.ElectionPort},
		Now:   func() clock.Instant { return s.now.Mono }, Word: s.answer,
	}
	s.gate = gate.New(settings, env.Net, func(ev net.Event) { s.Host.NetEvent(s.now, ev) })
	env.Net = s.gate
	var err error
	s.Server, err = Boot(cfg, env, now)
	return s, err
}

// NetEvent implements sim.Server.
func (s *WithWords) NetEvent(now clock.Now, ev net.Event) {
	s.now = now
	s.gate.NetEvent(ev)
}

// DiskDone implements sim.Server.
func (s *WithWords) DiskDone(now clock.Now, d disk.Done) {
	s.now = now
	s.Server.DiskDone(now, d)
}

// Wake implements sim.Server.
func (s *WithWords) Wake(now clock.Now) {
	s.now = now
	s.Server.Wake(now)
}

func (s *WithWords) answer(word string, _ net.Conn) (answer string, ok bool) {
	if !status.Known(word) {
		return "", false
	}
	answer = s.report().Answer(word)
	switch word {
	case "srst":
		s.gate.ResetStats()
	case "crst":
		s.gate.ResetClients()
	}
	return answer, true
}

func (s *WithWords) report() *status.Report {
	n, version := s.Node(), "3.8.0-zoobreak"
	if s.cfg.Version.Is39() {
		version = "3.9.5-zoobreak"
	}
	return &status.Report{
		Version: status.Version{Name: version, Built: time.Unix(0, 0)}, Now: s.now, Started: s.started,
		Node: n.Status(), Tree: n.Tree(), Watches: n.Watches(), Digests: n.Digests(), Members: n.Members(), Local: n.LocalSessions(),
		Traffic: s.gate.Stats(), Clients: s.gate.Clients, Conf: s.settings(),
		Environ:  []status.Setting{{Key: "host.name", Value: "zookeeper" + s.cfg.ID.String()}, {Key: "os.name", Value: "Linux"}},
		DirBytes: func() int64 { return int64(n.Tree().Bytes() + n.Tree().PathBytes()) },
	}
}

// settings is what conf shows.
func (s *WithWords) settings() []status.Setting {
	millis := func(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) }
	c := &s.cfg
	all := []status.Setting{
		{Key: "clientPort", Value: strconv.Itoa(int(host.ClientPort))}, {Key: "secureClientPort", Value: "-1"},
		{Key: "dataDir", Value: "/simdisk"}, {Key: "dataLogDir", Value: "/simdisk"},
		{Key: "tickTime", Value: millis(c.Tick)}, {Key: "maxClientCnxns", Value: "0"},
		{Key: "minSessionTimeout", Value: millis(c.MinSession)}, {Key: "maxSessionTimeout", Value: millis(c.MaxSession)},
		{Key: "serverId", Value: c.ID.String()},
		{Key: "initLimit", Value: strconv.Itoa(c.InitLimit)}, {Key: "syncLimit", Value: strconv.Itoa(c.SyncLimit)},
	}
	for _, m := range s.Node().Members() {
		all = append(all, status.Setting{Key: "server." + m.ID.String(), Value: m.Address()})
	}
	return all
}
