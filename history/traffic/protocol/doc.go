// Package protocol turns captured packets into calls: one line for each request, and one for its reply.
//
// Owns: the decoders of HTTP, gRPC, PostgreSQL, MySQL and Redis, which are chosen by content and not by port; what a call
// reads or writes; and the display of all other bytes. No input is an error: where a decoder stops, the rest of the
// connection is shown as it is. Verdicts depend on Answer, so a decoder that is in doubt gives NoAnswer.
//
// Does not own: which calls matter (reports/internal/chain), or escaping for a format (reports).
//
// May import: capture, recorded and clock. HTTP/1 is parsed by net/http. The others have no library, because zootest imports this.
//
// Start reading at: Call, then Calls.
package protocol
