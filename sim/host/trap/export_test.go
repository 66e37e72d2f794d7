//go:build linux && (amd64 || arm64)

package trap

import "time"

func (g *Guest) Patience() time.Duration { return g.trapped().group.Patience() }
