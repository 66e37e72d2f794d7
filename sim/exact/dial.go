//go:build zoobreak_exact

package exact

import (
	"context"
	"net"
	"sync/atomic"
	_ "unsafe" // for linkname
)

// World is what a process reaches by package net.
type World interface {
	DialContext(ctx context.Context, network, address string) (net.Conn, error)
	Listen(network, address string) (net.Listener, error)
	ListenPacket(network, address string) (net.PacketConn, error)
	LookupHost(ctx context.Context, name string) ([]string, error)
}

// worlds are those of the processes.
var worlds [128]atomic.Pointer[World]

// Package net asks these, and has real connections where nothing is simulated.
//
//go:linkname netDial net.exactDial
var netDial func(ctx context.Context, network, address string) (c net.Conn, err error, simulated bool)

//go:linkname netListen net.exactListen
var netListen func(network, address string) (l net.Listener, err error, simulated bool)

//go:linkname netListenPacket net.exactListenPacket
var netListenPacket func(network, address string) (c net.PacketConn, err error, simulated bool)

//go:linkname netResolver net.exactResolver
var netResolver func() (lookup func(ctx context.Context, name string) ([]string, error))

func init() {
	netResolver = func() func(context.Context, string) ([]string, error) {
		if w := Current(); w != nil {
			return w.LookupHost
		}
		return nil
	}
	netDial = func(ctx context.Context, network, address string) (c net.Conn, err error, simulated bool) {
		if w := Current(); w != nil {
			c, err = w.DialContext(ctx, network, address)
			return c, err, true
		}
		return nil, nil, false
	}
	netListen = func(network, address string) (l net.Listener, err error, simulated bool) {
		if w := Current(); w != nil {
			l, err = w.Listen(network, address)
			return l, err, true
		}
		return nil, nil, false
	}
	netListenPacket = func(network, address string) (c net.PacketConn, err error, simulated bool) {
		if w := Current(); w != nil {
			c, err = w.ListenPacket(network, address)
			return c, err, true
		}
		return nil, nil, false
	}
}

// Current returns the world of the calling goroutine; nil for who is of no process.
func Current() World {
	if process := current(); process != 0 {
		return *worlds[process].Load()
	}
	return nil
}
