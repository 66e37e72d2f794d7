// Package netlink answers the requests by which programs ask Linux for its network interfaces, routes and sockets. glibc, Go,
// ip and ss make them. Nothing can be changed, and nothing is ever announced.
//
// Owns: the formats of rtnetlink(7) and sock_diag(7).
//
// Does not own: descriptors and system calls (trap), or what the interfaces and sockets are (procfs, socket).
//
// May import: sim/internal/procfs, sim/host/machine/socket.
//
// Start reading at: Socket.Send.
package netlink
