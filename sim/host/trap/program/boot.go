package program

// Boot is the part of a client's restart that comes before any code of the user. Package trap can replace it with a snapshot.
// A Boot follows one start, so it must not be reused.
type Boot interface {
	// EndsAt reports whether the boot must end before the program uses a path.
	EndsAt(PathUse) bool
	// Env and Files are what the program gets in addition, so that zoobreak's library can prepare the snapshot.
	Env() []string
	Files() []File
}

// PathUse is a system call that names a path.
type PathUse struct {
	Name    string
	Opens   bool
	Threads int // that the host has
}

// BootOf returns nil unless it is known where the user's code begins. That needs a command that is itself Python or a JVM.
func BootOf(p *Program) Boot {
	switch {
	case p.View == nil || p.Container != nil:
		return nil
	case p.IsJava():
		return jvmBootOf(p)
	}
	return pythonBootOf(p)
}
