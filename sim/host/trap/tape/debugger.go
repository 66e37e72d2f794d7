//go:build linux && (amd64 || arm64)

package tape

// These methods hand real processes to a debugger. They are for a run without a session.

// ID is child.Process.ID.
func (p *Process) ID() int { return p.real.ID() }

// AllowDebuggers is child.Thread.AllowDebuggers.
func (t *Thread) AllowDebuggers() error { return t.real.AllowDebuggers() }

// Hold is child.Thread.Hold.
func (t *Thread) Hold() { t.real.Hold() }
