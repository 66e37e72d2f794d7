// Package gojson stores the values of a user's Go types as JSON, without loss. The types of tests usually have
// unexported fields, which encoding/json would drop in silence.
//
// Owns: which types can be stored, and the names of their fields.
//
// Does not own: the encoding itself (encoding/json).
//
// May import: only the standard library.
//
// Start reading at: Encode.
package gojson
