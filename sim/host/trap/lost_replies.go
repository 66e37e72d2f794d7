package trap

import (
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
	"github.com/zoobreak/zoobreak/wire"
)

// CallerOf returns where a request to ZooKeeper comes from that the program has just written, as far as that is known.
func (g *Guest) CallerOf(xid int32, op wire.OpCode) lostreply.Caller {
	c := lostreply.Caller{OutsideBody: g.tests.OutsideBody}
	if g.sites != nil {
		site, unread := g.sites.SiteOf(xid, op)
		c.Lines, c.Library, c.Unread = site.Lines, site.Library, unread
		if !g.config.Rules.TestSetsByName {
			c.TestFile = g.sites.SourceOfClass(g.config.Program.TestClass())
		}
	}
	return c
}
