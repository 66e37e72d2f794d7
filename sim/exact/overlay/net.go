package overlay

import _ "embed"

//go:embed net.go.txt
var netHooks string

func init() {
	additions["net/zoobreak_exact.go"] = netHooks
	edits = append(edits, netEdits...)
}

// prologue puts statements at the start of the function with the signature.
func prologue(file, signature, statements string) edit {
	return after(file, "func "+signature+" {\n", "\t"+statements+"\n")
}

// inGuest makes a function return something else to guests. In result, w is the guest's network.
func inGuest(file, signature, result string) edit {
	return prologue(file, signature, "if w := exactCaller(); w != nil { return "+result+" }")
}

// onConn makes a method of c return something else for a simulated connection, which is s in result.
func onConn(file, signature, result string) edit {
	return prologue(file, signature, "if c.ok() && c.fd.exactConn != nil { s := c.fd.exactConn; _ = s; return "+result+" }")
}

// onListener is onConn for the methods of a TCPListener.
func onListener(signature, result string) edit {
	return prologue("net/tcpsock.go", "(l *TCPListener) "+signature, "if l.ok() && l.fd.exactListener != nil { s := l.fd.exactListener; _ = s; return "+result+" }")
}

// netEdits divert every way from package net to the operating system. Sockets are diverted where
// they are created, so that resolving, falling back to the next address and wrapping errors stay
// the standard library's. A test of sim/guest calls the whole exported API from a guest.
var netEdits = []edit{
	after("net/fd_posix.go", "\tpfd poll.FD\n", "\texactConn exactConn\n\texactListener exactListener\n"),

	// New sockets.
	inGuest("net/ipsock_posix.go", "internetSocket(ctx context.Context, net string, laddr, raddr sockaddr, sotype, proto int, mode string, ctrlCtxFn func(context.Context, string, string, syscall.RawConn) error) (fd *netFD, err error)", "exactSocket(ctx, w, net, laddr, raddr, sotype, mode, ctrlCtxFn)"),
	inGuest("net/unixsock_posix.go", "unixSocket(ctx context.Context, net string, laddr, raddr sockaddr, mode string, ctxCtrlFn func(context.Context, string, string, syscall.RawConn) error) (*netFD, error)", "nil, w.Refuse(net)"),
	inGuest("net/mptcpsock_linux.go", "supportsMultipathTCP() bool", "false"),
	inGuest("net/file.go", "FileConn(f *os.File) (c Conn, err error)", `nil, w.Refuse("net.FileConn")`),
	inGuest("net/file.go", "FileListener(f *os.File) (ln Listener, err error)", `nil, w.Refuse("net.FileListener")`),
	inGuest("net/file.go", "FilePacketConn(f *os.File) (c PacketConn, err error)", `nil, w.Refuse("net.FilePacketConn")`),
	prologue("net/tcpsock.go", "newTCPConn(fd *netFD, keepAliveIdle time.Duration, keepAliveCfg KeepAliveConfig, preKeepAliveHook func(*netFD), keepAliveHook func(KeepAliveConfig)) *TCPConn", "if fd.exactConn != nil { exactKeepAlive(fd.exactConn.SetKeepAliveConfig, keepAliveIdle, keepAliveCfg); return &TCPConn{conn{fd}} }"),
	once("net/tcpsock_posix.go", "\treturn &TCPListener{fd: fd, lc: sl.ListenConfig}, nil\n",
		"\tif fd.exactListener != nil { exactKeepAlive(fd.exactListener.SetKeepAliveConfig, sl.KeepAlive, sl.KeepAliveConfig) }\n\treturn &TCPListener{fd: fd, lc: sl.ListenConfig}, nil\n"),

	// Connections.
	onConn("net/net.go", "(c *conn) Read(b []byte) (int, error)", "s.Read(b)"),
	onConn("net/net.go", "(c *conn) Write(b []byte) (int, error)", "s.Write(b)"),
	onConn("net/net.go", "(c *conn) Close() error", "s.Close()"),
	onConn("net/net.go", "(c *conn) SetDeadline(t time.Time) error", "s.SetDeadline(t)"),
	onConn("net/net.go", "(c *conn) SetReadDeadline(t time.Time) error", "s.SetReadDeadline(t)"),
	onConn("net/net.go", "(c *conn) SetWriteDeadline(t time.Time) error", "s.SetWriteDeadline(t)"),
	onConn("net/net.go", "(c *conn) SetReadBuffer(bytes int) error", "nil"),
	onConn("net/net.go", "(c *conn) SetWriteBuffer(bytes int) error", "nil"),
	onConn("net/net.go", "(c *conn) File() (f *os.File, err error)", "s.File()"),
	onConn("net/writev_unix.go", "(c *conn) writeBuffers(v *Buffers) (int64, error)", "exactWriteBuffers(s, v)"),
	onConn("net/fd_windows.go", "(c *conn) writeBuffers(v *Buffers) (int64, error)", "exactWriteBuffers(s, v)"),
	onConn("net/tcpsock.go", "(c *TCPConn) SyscallConn() (syscall.RawConn, error)", "s.SyscallConn()"),
	onConn("net/tcpsock.go", "(c *TCPConn) ReadFrom(r io.Reader) (int64, error)", "genericReadFrom(c, r)"),
	onConn("net/tcpsock.go", "(c *TCPConn) WriteTo(w io.Writer) (int64, error)", "genericWriteTo(c, w)"),
	onConn("net/tcpsock.go", "(c *TCPConn) CloseRead() error", "s.CloseRead()"),
	onConn("net/tcpsock.go", "(c *TCPConn) CloseWrite() error", "s.CloseWrite()"),
	onConn("net/tcpsock.go", "(c *TCPConn) SetLinger(sec int) error", "nil"),
	onConn("net/tcpsock.go", "(c *TCPConn) SetKeepAlive(keepalive bool) error", "s.SetKeepAlive(keepalive)"),
	onConn("net/tcpsock.go", "(c *TCPConn) SetKeepAlivePeriod(d time.Duration) error", "s.SetKeepAlivePeriod(d)"),
	onConn("net/tcpsock.go", "(c *TCPConn) SetNoDelay(noDelay bool) error", "nil"),
	onConn("net/tcpsock.go", "(c *TCPConn) MultipathTCP() (bool, error)", "false, nil"),
	onConn("net/tcpsock_unix.go", "(c *TCPConn) SetKeepAliveConfig(config KeepAliveConfig) error", "s.SetKeepAliveConfig(config)"),
	onConn("net/tcpsock_windows.go", "(c *TCPConn) SetKeepAliveConfig(config KeepAliveConfig) error", "s.SetKeepAliveConfig(config)"),

	// Listeners.
	onListener("Accept() (Conn, error)", "s.Accept()"),
	onListener("AcceptTCP() (*TCPConn, error)", "s.AcceptTCP()"),
	onListener("Close() error", "s.Close()"),
	onListener("SetDeadline(t time.Time) error", "s.SetDeadline(t)"),
	onListener("SyscallConn() (syscall.RawConn, error)", "s.SyscallConn()"),
	onListener("File() (f *os.File, err error)", "s.File()"),

	// Names.
	after("net/lookup.go", "\t\treturn []string{host}, nil\n\t}\n", "\tif w := exactCaller(); w != nil {\n\t\treturn w.LookupHost(ctx, host)\n\t}\n"),
	after("net/lookup.go", "Zone: ip.Zone()}}, nil\n\t}\n", "\tif w := exactCaller(); w != nil {\n\t\treturn exactLookupIPAddr(ctx, w, host)\n\t}\n"),
	once("net/lookup.go", "r.lookupPort(ctx, network, service)", "r.exactLookupPort(ctx, network, service)"),
	inGuest("net/lookup.go", "(r *Resolver) LookupAddr(ctx context.Context, addr string) ([]string, error)", "w.LookupAddr(ctx, addr)"),
	inGuest("net/lookup.go", "(r *Resolver) LookupCNAME(ctx context.Context, host string) (string, error)", "w.LookupCNAME(ctx, host)"),
	inGuest("net/lookup.go", "(r *Resolver) LookupMX(ctx context.Context, name string) ([]*MX, error)", "w.LookupMX(ctx, name)"),
	inGuest("net/lookup.go", "(r *Resolver) LookupNS(ctx context.Context, name string) ([]*NS, error)", "w.LookupNS(ctx, name)"),
	inGuest("net/lookup.go", "(r *Resolver) LookupSRV(ctx context.Context, service, proto, name string) (string, []*SRV, error)", "w.LookupSRV(ctx, service, proto, name)"),
	inGuest("net/lookup.go", "(r *Resolver) LookupTXT(ctx context.Context, name string) ([]string, error)", "w.LookupTXT(ctx, name)"),
	inGuest("net/lookup.go", "LookupTXT(name string) ([]string, error)", "w.LookupTXT(context.Background(), name)"),

	// Interfaces.
	inGuest("net/interface.go", "Interfaces() ([]Interface, error)", "w.Interfaces(), nil"),
	inGuest("net/interface.go", "InterfaceAddrs() ([]Addr, error)", "w.InterfaceAddrs(nil), nil"),
	inGuest("net/interface.go", "InterfaceByIndex(index int) (*Interface, error)", "exactInterface(w, func(i Interface) bool { return i.Index == index })"),
	inGuest("net/interface.go", "InterfaceByName(name string) (*Interface, error)", "exactInterface(w, func(i Interface) bool { return i.Name == name })"),
	prologue("net/interface.go", "(ifi *Interface) Addrs() ([]Addr, error)", "if w := exactCaller(); w != nil && ifi != nil { return w.InterfaceAddrs(ifi), nil }"),
	prologue("net/interface.go", "(ifi *Interface) MulticastAddrs() ([]Addr, error)", "if exactCaller() != nil && ifi != nil { return nil, nil }"),
}
