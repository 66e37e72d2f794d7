package zoocfg

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/internal/lib/spelling"
	"github.com/zoobreak/zoobreak/server"
)

// builder gathers what settings say until all have been read.
type builder struct {
	cfg                  server.Config
	id                   Setting
	clientHost, client   Setting
	secureHost, secure   Setting
	adminHost, adminPort Setting
	jaas                 Setting
	neverUsed            Setting
	multiReadOps         Setting
	multiReadBytes       Setting
	login                login
	jaasSection          string
	adminOn              bool
	members              []Setting
	client509, quorum509 certificates
	warnings             []string
	sslQuorum            bool
	peerNames            bool // certificates of servers are held against where servers are
}

// fileTick is ZooKeeper's tickTime for a zoo.cfg that has none.
const fileTick = 3 * time.Second

// Build makes a configuration from settings. If a key is repeated, only its last value is read.
// Warnings name the settings that are ignored or adjusted, each with its place.
func Build(settings []Setting) (cfg server.Config, warnings []string, err error) {
	b := &builder{adminHost: Setting{Value: "127.0.0.1"}, adminPort: Setting{Value: "8080"}, peerNames: true, jaasSection: serverSection}
	if slices.ContainsFunc(settings, func(s Setting) bool { return !s.fromFlag() }) {
		b.cfg.Tick = fileTick
	}
	for _, s := range lastOfEach(settings) {
		if err := b.take(s); err != nil {
			return cfg, nil, err
		}
	}
	if err := b.finish(); err != nil {
		return cfg, nil, err
	}
	return b.cfg, b.warnings, nil
}

// lastOfEach drops the settings that a later one overrides.
func lastOfEach(settings []Setting) (kept []Setting) {
	seen := map[string]bool{}
	for _, s := range slices.Backward(settings) {
		s.Key = strings.TrimPrefix(s.Key, "zookeeper.") // the name of the system property
		if !seen[s.Key] {
			kept = append(kept, s)
		}
		seen[s.Key] = true
	}
	slices.Reverse(kept)
	return kept
}

func (b *builder) warn(s Setting, why string) {
	b.warnings = append(b.warnings, fmt.Sprintf("%s: %s: %s", s.Where, printable(s.Key), printable(why)))
}

func (b *builder) take(s Setting) error {
	if strings.HasPrefix(s.Key, "server.") || strings.HasPrefix(s.Key, "group.") || strings.HasPrefix(s.Key, "weight.") || s.Key == "version" {
		b.members = append(b.members, s)
		return nil
	}
	if strings.HasPrefix(s.Key, "authProvider.") && strings.HasSuffix(s.Value, ".SASLAuthenticationProvider") {
		b.cfg.SASLScheme = true
		return nil
	}
	if set, ok := keys[s.Key]; ok {
		return set(b, s)
	}
	if found, err := checkRestriction(s); found {
		return err
	}
	why, known := without(s)
	if !known {
		if meant := intendedKey(s.Key); meant != "" { // to ignore it could leave a port open, or traffic unencrypted
			return fmt.Errorf("%s: %s: there is no such setting; did you mean %s?", s.Where, printable(s.Key), meant)
		}
		why = "there is no such setting; it is ignored"
	}
	if why != "" {
		b.warn(s, why)
	}
	return nil
}

// intendedKey returns the supported key of which an unknown one is a misspelling, or "". The limit is tight, because a zoo.cfg may
// have keys of plugins and of newer releases.
func intendedKey(unknown string) string {
	byFolded := map[string]string{}
	for key := range keys {
		byFolded[foldKey(key)] = key
	}
	folded := foldKey(unknown)
	return byFolded[spelling.Closest(folded, sorting.Keys(byFolded), min(len(folded)/12+1, 2))]
}

// foldKey removes letter case, and the prefixes that a key has on a Java command line.
func foldKey(key string) string {
	return strings.TrimPrefix(strings.TrimPrefix(strings.ToLower(key), "-d"), "zookeeper.")
}

func (b *builder) finish() error {
	for _, step := range []func() error{b.containers, b.multiReads, b.ensemble, b.identity, b.ownAddress, b.addresses, b.certificates, b.saslUsers, b.loginSchemes} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}
