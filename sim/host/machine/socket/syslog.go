package socket

// syslogPath is where the C library and most loggers send their messages.
const syslogPath = "/dev/log"

// syslogAt returns the socket of the host's syslog daemon if it has one at this address, and otherwise nil.
// No program can see or close that socket.
func (st *Stack) syslogAt(a Addr) *Socket {
	if st.cfg.Syslog == nil || a.Path != syslogPath {
		return nil
	}
	if st.syslog == nil {
		st.syslog = &Socket{st: st, family: Unix, typ: Datagram, path: syslogPath, peerCredentials: noCredentials}
		st.syslog.protocol = unix{st.syslog}
	}
	return st.syslog
}
