//go:build linux && amd64

package trap

import "time"

func (g *Guest) Patience() time.Duration { return g.host.group.Patience() }
