package deploy

import "github.com/zoobreak/zoobreak/sim/host/container"

// Surge is what decides whether a deploy of a role starts the next instance beside the old one.
type Surge struct {
	// Order is that of a Compose service which has an update_config.
	Order container.UpdateOrder
	// IsService says that the role comes from a Compose file, where a deploy stops first unless it is told otherwise.
	IsService bool
	// IsNumbered says that the file gives each process its number, which its successor then keeps.
	IsNumbered bool
	// HasState says that it has a disk or a volume, shared or not.
	HasState bool
	// OwnDirs are the directories in which each process keeps data of its own. In a plan with a surge they are volumes, which its
	// successors mount too.
	OwnDirs []string
	// HasInitialData says that some of those begin with files. A shared volume begins empty, so the role cannot surge.
	HasInitialData bool
}

// ByDefault reports whether the role surges unasked. Only a run can show whether it is dialed.
func (s Surge) ByDefault(isDialed bool) bool {
	if s.IsService {
		return s.Order == container.StartFirst && !s.HasInitialData
	}
	return !isDialed && !s.IsNumbered && !s.HasState
}

// OnRequest reports whether it surges with the mode. A store that the tested service only uses does not.
func (s Surge) OnRequest(isDialed, hasPrevious bool) bool {
	isStore := isDialed && s.HasState && !hasPrevious
	return s.ByDefault(isDialed) || s.Order != container.StopFirst && !s.HasInitialData && !isStore
}
