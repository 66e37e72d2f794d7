// Package socket is the socket layer of one simulated Linux host: TCP, UDP, unix sockets and names.
//
// Every call returns at once, with the result and error number that Linux gives on a non-blocking socket. A front end
// adds the blocking: after EAGAIN it waits for Socket.Changed and tries again. Constants have the values of Linux on
// every platform.
//
// Owns: socket states, ports, receive buffers, options, control messages, readiness, the names of a world and their name server.
//
// Does not own: latency, loss and partitions (net/simnet), descriptors, blocking or SIGPIPE (the front ends).
//
// May import: net, net/simnet, clock, clock/kernel, internal/lib/fifo, internal/lib/rng.
//
// Start reading at: Stack, then Socket.Send and Socket.Flush.
package socket
