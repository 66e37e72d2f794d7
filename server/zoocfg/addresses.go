package zoocfg

import (
	"net"
	"strconv"
	"strings"
)

// loopback is what Java resolves an empty host name to.
const loopback = "127.0.0.1"

// ownAddress takes the client addresses from this server's own line.
func (b *builder) ownAddress() error {
	if b.cfg.Ensemble == nil {
		return nil
	}
	m, _ := b.cfg.Ensemble.Member(b.cfg.ID)
	if err := b.mergeAddress(m.Client, &b.clientHost, &b.client); err != nil {
		return err
	}
	return b.mergeAddress(m.Secure, &b.secureHost, &b.secure)
}

// mergeAddress merges an address of the server's own line with the keys for its host and port.
// Flags override the line. Otherwise a host in either place wins over "every interface", and a
// contradiction is an error, as in ZooKeeper.
func (b *builder) mergeAddress(inLine string, hostKey, portKey *Setting) error {
	if inLine == "" {
		return nil
	}
	host, port, err := net.SplitHostPort(inLine)
	if err != nil {
		host, port = "", inLine
	}
	line := Setting{"server." + b.cfg.ID.String(), port, b.members[0].Where}
	const differs = "it differs from the client address %s in %s; remove one of the two"
	switch {
	case disabled(*portKey):
		*portKey = line
	case !portKey.fromFlag() && !samePort(portKey.Value, port):
		return portKey.wrong(differs, inLine, line.Key)
	}
	switch static := hostOf(*hostKey); {
	case hostKey.fromFlag():
	case everyInterface(static) && host != "":
		*hostKey = Setting{line.Key, host, line.Where}
	case !everyInterface(static) && !everyInterface(host) && static != host:
		// The two may be names of one address, which ZooKeeper accepts. Only DNS could tell.
		b.warn(*hostKey, "the server listens here, although "+line.Key+" says "+host)
	}
	return nil
}

func samePort(a, b string) bool {
	x, errX := strconv.Atoi(a)
	y, errY := strconv.Atoi(b)
	return errX == nil && errY == nil && x == y
}

func everyInterface(host string) bool { return host == "" || net.ParseIP(host).IsUnspecified() }

// disabled reports whether a port is missing. In a file, 0 means the same; in a flag it asks for
// a free port.
func disabled(port Setting) bool {
	return port.Value == "" || !port.fromFlag() && samePort(port.Value, "0")
}

// hostOf returns the host to listen on, or "" for every interface.
func hostOf(s Setting) string {
	if s.Key != "" && s.Value == "" && !s.fromFlag() {
		return loopback
	}
	return strings.TrimSuffix(strings.TrimPrefix(s.Value, "["), "]")
}

func (b *builder) addresses() (err error) {
	if !disabled(b.client) {
		if b.cfg.Client, err = address(b.clientHost, b.client); err != nil {
			return err
		}
	}
	if !disabled(b.secure) {
		if b.cfg.SecureClient, err = address(b.secureHost, b.secure); err != nil {
			return err
		}
	}
	if b.adminOn && b.adminPort.Value != "" {
		b.cfg.Admin, err = address(b.adminHost, b.adminPort)
	}
	return err
}

func address(host, port Setting) (string, error) {
	n, err := strconv.Atoi(port.Value)
	if err != nil || n < 0 || n > 65535 {
		return "", port.wrong("a port is a number from 0 to 65535")
	}
	return net.JoinHostPort(hostOf(host), strconv.Itoa(n)), nil
}
