//go:build !linux || !(amd64 || arm64)

package external

// watchChildren does nothing where no real process can be simulated either.
func (r *reads) watchChildren() {}
