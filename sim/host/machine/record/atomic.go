package record

import (
	"github.com/zoobreak/zoobreak/internal/lib/fieldtree"
)

// queried is the shared state as a process last read it under one name.
type queried struct {
	state   *fieldtree.Tree
	version int64
}

// applyShared calls Apply for a request that has read or made a version. It reports whether that was a change which visibly kept
// the changes since the process's last read.
func (c *client) applyShared(s *sent, version int64) (atomic bool) {
	read := c.queried[s.Name]
	if s.Write && read.state != nil && version > read.version+1 {
		before := s.State()
		s.err = s.Apply()
		return fieldtree.Preserves(read.state, before, s.State())
	}
	s.err = s.Apply()
	if !s.Write && s.err == nil && s.State != nil && c.r.cfg.Log.HoldRules {
		c.queried[s.Name] = queried{s.State(), version}
	}
	return false
}
