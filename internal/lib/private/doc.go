// Package private gives a public struct a part that only this module can reach.
//
// Every exported name of a public package is a promise, so what our own packages pass to each other must not be one. The
// struct embeds a [Field] under an unexported alias, and other packages call [Of]. The compiler checks the types.
//
// Owns: that mechanism.
//
// Does not own: what the parts mean.
//
// May import: nothing.
//
// Start reading at: Field.
package private
