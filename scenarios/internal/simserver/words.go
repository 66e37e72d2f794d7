package simserver

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/host"
	"github.com/zoobreak/zoobreak/server/gate"
	"github.com/zoobreak/zoobreak/server/status"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// WithWords is a Server that answers all four-letter words, as the real one does with 4lw.commands.whitelist=*. Its figures are
// those of the simulation.
type WithWords struct {
	Server
	gate         *gate.Gate
	cfg          node.Config
	started, now clock.Now
	shortConf    bool // see engine.Rules
}

// BootWithWords starts such a server.
func BootWithWords(cfg node.Config, env host.Env, now clock.Now, shortConf bool) (*WithWords, error) {
	s := &WithWords{cfg: cfg, started: now, now: now, shortConf: shortConf}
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
	case "conf":
		if !s.shortConf && s.Serving() {
			answer = s.conf()
		}
	case "srst":
		s.gate.ResetStats()
	case "crst":
		s.gate.ResetClients()
	}
	return answer, true
}

func (s *WithWords) report() *status.Report {
	n, version := s.Node(), behaviors.Of(s.cfg.Version).Release+"-zoobreak"
	return &status.Report{
		Version: status.Version{Name: version, Built: time.Unix(0, 0)}, Now: s.now, Started: s.started,
		Node: n.Status(), Tree: n.Tree(), Watches: n.Watches(), Digests: n.Digests(), Members: n.Members(), Local: n.LocalSessions(),
		Traffic: s.gate.Stats(), Clients: s.gate.Clients, Conf: s.settings(),
		Environ:  []status.Setting{{Key: "host.name", Value: "zookeeper" + s.cfg.ID.String()}, {Key: "os.name", Value: "Linux"}},
		DirBytes: func() int64 { return int64(n.Tree().Bytes() + n.Tree().PathBytes()) },
	}
}

// conf is what ZooKeeperServer.dumpConf and QuorumZooKeeperServer.dumpConf print.
func (s *WithWords) conf() string {
	var b strings.Builder
	c, size := &s.cfg, s.report().DirBytes()
	fmt.Fprintf(&b, "clientPort=%d\nsecureClientPort=-1\n", host.ClientPort)
	fmt.Fprintf(&b, "dataDir=/simdisk/version-2\ndataDirSize=%[1]d\ndataLogDir=/simdisk/version-2\ndataLogSize=%[1]d\n", size)
	fmt.Fprintf(&b, "tickTime=%d\nmaxClientCnxns=0\n", c.Tick.Milliseconds())
	fmt.Fprintf(&b, "minSessionTimeout=%d\nmaxSessionTimeout=%d\n", c.MinSession.Milliseconds(), c.MaxSession.Milliseconds())
	fmt.Fprintf(&b, "clientPortListenBacklog=-1\nserverId=%v\n", c.ID)
	if c.Standalone {
		return b.String()
	}
	peerType := 0
	if slices.Contains(c.Ensemble.Observers(), c.ID) {
		peerType = 1
	}
	fmt.Fprintf(&b, "initLimit=%d\nsyncLimit=%d\nelectionAlg=3\n", c.InitLimit, c.SyncLimit)
	fmt.Fprintf(&b, "electionPort=%d\nquorumPort=%d\npeerType=%d\nmembership: \n%v", host.ElectionPort, host.QuorumPort, peerType, c.Ensemble)
	return b.String()
}

// settings is what conf shows in the plans of earlier engines.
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
