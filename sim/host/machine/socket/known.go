package socket

import "slices"

// effective are the options that are simulated.
var effective = []Option{
	ReuseAddr, PendingError, SendBuffer, ReceiveBuffer, KeepAlive, ReusePort, KeepIdle, KeepInterval, KeepCount, V6Only, NoDelay,
	soType, soLinger, soPeerCred, soReceiveTime, soSendTime, soAcceptConn, soProtocol, soDomain, tcpUserTimeout, tcpInfo, ipReceiveError,
	soPassCred, soTimestamp, soTimestampNanos, ipPacketInfo, ipReceiveTTL, ipReceiveTOS,
	ipv6ReceiveError, ipv6ReceiveInfo, ipv6ReceiveHops, ipv6ReceiveTClass,
}

// hints are the names, by level, of the options that only tune a real network. No program depends on their effect.
var hints = map[int][]int{
	levelSocket: {1, 5, 6, 10, 12, 32, 33, 36, 46, 49, 56}, // DEBUG, DONTROUTE, BROADCAST, OOBINLINE, PRIORITY, SNDBUFFORCE, RCVBUFFORCE, MARK, BUSY_POLL, INCOMING_CPU, _NAPI_ID
	levelTCP:    {2, 3, 7, 8, 9, 12, 13, 23, 25, 30},       // MAXSEG, CORK, SYNCNT, LINGER2, DEFER_ACCEPT, QUICKACK, CONGESTION, FASTOPEN, NOTSENT_LOWAT, FASTOPEN_CONNECT
	levelIP:     {1, 2, 4, 10, 24, 33, 34, 49},             // TOS, TTL, OPTIONS, MTU_DISCOVER, BIND_ADDRESS_NO_PORT, MULTICAST_TTL, _LOOP, _ALL
	levelIPv6:   {16, 18, 19, 23, 29, 67},                  // UNICAST_HOPS, MULTICAST_HOPS, _LOOP, MTU_DISCOVER, MULTICAST_ALL, TCLASS
}

// IsSimulated reports whether a program gets from the option what it would on Linux.
func (o Option) IsSimulated() bool {
	return slices.Contains(effective, o) || slices.Contains(hints[o.Level], o.Name)
}
