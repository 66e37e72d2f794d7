// Package pcapng writes a capture in the format of Wireshark, and reads back what it has written.
//
// Owns: the blocks of the file, and the IP, TCP and UDP headers that the simulated network does without. What the format
// has no field for, such as the time of arrival, is in options for local use, which other readers skip. The file is
// therefore the only copy of a finding's traffic.
//
// Does not own: the files of other programs, which Decode refuses. It uses no library, because zootest imports it.
//
// May import: capture and clock.
//
// Start reading at: Encode.
package pcapng
