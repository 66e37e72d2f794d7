// Package capture records the packets of a simulated network.
//
// Owns: Packet, which has both the time at which it was sent and the time at which it arrived; the Recorder that the
// network calls; and the bounds on what is kept. Recording causes no event, so it changes no digest.
//
// Does not own: the file format (pcapng), or the meaning of the bytes (protocol).
//
// May import: clock.
//
// Start reading at: Capture, then Recorder.
package capture
