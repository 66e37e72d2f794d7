package socket

import "slices"

// These methods say how a call would end. Unlike a peek, they change nothing and notify nobody.

// isPlainStream reports whether the socket is a connected stream without an error or a shutdown.
func (s *Socket) isPlainStream() bool {
	return s.typ == Stream && s.state == established && s.err == 0 && !s.readShut && !s.writeShut && !s.gotFIN
}

// Unread copies all that the socket has received. If it reports true, Receive returns these bytes in any parts, and then EAGAIN.
func (s *Socket) Unread(b []byte) (n int, ok bool) {
	hasRights := func(m message) bool { return len(m.rights) > 0 }
	switch {
	case !s.isPlainStream() || s.paused || s.in.size > len(b):
		return 0, false
	case s.in.empty():
		return 0, true
	case s.family != Unix:
		return s.in.read(b, true).N, true
	case s.enabled(soPassCred) || slices.ContainsFunc(s.in.messages, hasRights):
		return 0, false
	}
	m, _ := s.in.readWrites(b, true, false)
	return m.N, true
}

// Takes reports whether the next Send of up to n bytes takes them all, and leaves what the socket has received as it is.
func (s *Socket) Takes(n int) bool {
	switch {
	case !s.isPlainStream():
		return false
	case s.family == Unix:
		return s.peer != nil && !s.peer.closed && !s.peer.readShut && unix{s}.room(s.peer) > 4*n
	}
	return s.interceptor == nil && tcp{s}.hasRoom() && n <= tcp{s}.sendLimit()
}
