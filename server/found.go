package server

import "github.com/zoobreak/zoobreak/node/txnlog"

// files is how the disk is used.
func (c *Config) files() txnlog.Config {
	files := txnlog.Config{KeepSnapshots: c.KeepSnapshots, Preallocate: int64(c.PreallocKiB) << 10}
	if c.imports() {
		files.Seed = importer{c}
	}
	return files
}

// found reports what is not as it should be in the data directory, and harms nobody.
func (s *Server) found(img txnlog.Image) {
	s.cfg.warnOfUnreadData(img.Seeded)
	if t := img.Torn; t != nil {
		s.cfg.Log.Warn("log: a torn tail is truncated", "file", t.File, "at", t.At, "bytes", t.Bytes, "after", t.After)
	}
	for _, d := range img.Damaged {
		s.cfg.Log.Error("a snapshot is damaged; an older one and the logs after it are read", "file", d.File, "why", d.Why)
	}
	for _, name := range img.LeftOver {
		s.cfg.Log.Info("a file that is not part of the history is removed", "file", name)
	}
}
