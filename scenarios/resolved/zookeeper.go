package resolved

import "github.com/zoobreak/zoobreak/wire"

// Write is a scenarios.Write.
type Write struct {
	Path     wire.Path
	Children bool
}
