package socket

import "encoding/binary"

var (
	tcpInfo       = Option{levelTCP, 11}
	tcpCongestion = Option{levelTCP, 13}
)

const (
	segmentSize = 1448
	levelMPTCP  = 284
)

// defaults has the options without effect that are not zero before they are set.
var defaults = map[Option]int{
	{levelSocket, 18}: 1,           // SO_RCVLOWAT
	{levelSocket, 19}: 1,           // SO_SNDLOWAT
	{levelIP, 2}:      defaultTTL,  // IP_TTL
	{levelIP, 33}:     1,           // IP_MULTICAST_TTL
	{levelIP, 34}:     1,           // IP_MULTICAST_LOOP
	{levelTCP, 2}:     segmentSize, // TCP_MAXSEG
	{levelIPv6, 16}:   defaultTTL,  // IPV6_UNICAST_HOPS
	{levelIPv6, 18}:   1,           // IPV6_MULTICAST_HOPS
	{levelIPv6, 19}:   1,           // IPV6_MULTICAST_LOOP
}

// unset returns the value of an option without effect that was never set.
func (s *Socket) unset(o Option) []byte {
	switch n, known := defaults[o]; {
	case !s.st.cfg.Detailed:
	case known:
		return appendInt(nil, n)
	case o == soPeerCred:
		return s.peerCredentials.bytes()
	case o == tcpCongestion:
		return append([]byte("cubic"), make([]byte, 11)...)
	case o == tcpInfo:
		return s.tcpInfo()
	}
	return make([]byte, optionSize(o))
}

// tcpInfo returns a struct tcp_info, by which servers learn whether a client has gone. It has no timings.
func (s *Socket) tcpInfo() []byte {
	const size, sendSegment, receiveSegment = 104, 16, 20
	b := make([]byte, size)
	b[0] = byte(s.linuxState())
	binary.LittleEndian.PutUint32(b[sendSegment:], segmentSize)
	binary.LittleEndian.PutUint32(b[receiveSegment:], segmentSize)
	return b
}
