//go:build !arm64

package engine

// ThisArchitecture is what a plan of real processes records on this machine.
const ThisArchitecture = ""
