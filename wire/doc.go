// Package wire is the ZooKeeper client protocol: its values, and their jute encoding.
//
// Owns: Path and its validation, Zxid, SessionID, Stat, operation and error codes, every request and reply record,
// strings as Java encodes them, and length-prefixed framing.
//
// Does not own: connections, sessions, or the meaning of an operation. A decoder reports what is wrong with its input
// and where; the server decides whether to reply or to close the connection.
//
// May import: wire/behaviors.
//
// Start reading at: Request and Reply, then Encoder and Decoder.
package wire
