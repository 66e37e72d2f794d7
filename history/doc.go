// Package history defines what a run records. Checkers and reports read nothing else. Its folder also has the index of a
// history, and the decoders and readers that fill one.
//
// Owns: Op (a client operation, from call to return), Fact (an event at a server, a client or the simulator), Frame (a
// packet at a client), Log (all of them, in order), their JSON, and Validate.
//
// Does not own: any check. Package checkers reads a Log and never changes it.
//
// May import: clock, wire and history/recorded, for values; internal/lib/jsonplace and internal/lib/textfile, for reading files.
//
// Start reading at: Log.
package history
