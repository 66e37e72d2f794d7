// Package sasl is the server side of SASL DIGEST-MD5 (RFC 2831), as ZooKeeper offers it:
// authentication only, without an integrity or privacy layer.
//
// Owns: the challenge, and verifying the response.
//
// Does not own: the source of nonces and passwords, or what a user may do (package node/acl).
//
// May import: nothing of this module.
//
// Start reading at: Exchange.Step.
package sasl
