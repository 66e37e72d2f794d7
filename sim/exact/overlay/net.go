package overlay

func init() {
	additions["net/zoobreak_exact.go"] = `package net

import (
	"context"
	_ "unsafe" // for linkname
)

// exactDial, if set, says of a connection that it is to be simulated, and makes it.
//
//go:linkname exactDial
var exactDial func(ctx context.Context, network, address string) (c Conn, err error, simulated bool)

// exactListen and exactListenPacket say the same of what is listened on.
//
//go:linkname exactListen
var exactListen func(network, address string) (l Listener, err error, simulated bool)

//go:linkname exactListenPacket
var exactListenPacket func(network, address string) (c PacketConn, err error, simulated bool)

// exactResolver, if set, returns what looks up names for its caller; nil if that is in no simulation.
//
//go:linkname exactResolver
var exactResolver func() (lookup func(ctx context.Context, name string) ([]string, error))

func exactResolves() bool { return exactResolver != nil && exactResolver() != nil }

func exactLookupIPAddr(ctx context.Context, name string) (all []IPAddr, err error) {
	hosts, err := exactResolver()(ctx, name)
	for _, host := range hosts {
		all = append(all, IPAddr{IP: ParseIP(host)})
	}
	return all, err
}
`
	edits = append(edits, netEdits...)
}

var netEdits = []edit{
	// What a program looks up, dials, and listens on.
	after("net/lookup.go", "\t\treturn []string{host}, nil\n\t}\n", "\tif exactResolves() {\n\t\treturn exactResolver()(ctx, host)\n\t}\n"),
	after("net/lookup.go", "Zone: ip.Zone()}}, nil\n\t}\n", "\tif exactResolves() {\n\t\treturn exactLookupIPAddr(ctx, host)\n\t}\n"),
	once("net/dial.go", "\t// Shadow the nettrace (if any) during resolve", "\tif exactDial != nil {\n\t\tif c, err, simulated := exactDial(ctx, network, address); simulated {\n\t\t\treturn c, err\n\t\t}\n\t}\n\n\t// Shadow the nettrace (if any) during resolve"),
	after("net/dial.go", "func (lc *ListenConfig) Listen(ctx context.Context, network, address string) (Listener, error) {\n", "\tif exactListen != nil {\n\t\tif l, err, simulated := exactListen(network, address); simulated {\n\t\t\treturn l, err\n\t\t}\n\t}\n"),
	after("net/dial.go", "func (lc *ListenConfig) ListenPacket(ctx context.Context, network, address string) (PacketConn, error) {\n", "\tif exactListenPacket != nil {\n\t\tif c, err, simulated := exactListenPacket(network, address); simulated {\n\t\t\treturn c, err\n\t\t}\n\t}\n"),
}
