package zoocfg

import (
	"cmp"
	"time"

	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// The keys of this file depend on zookeeperVersion, which may come after them.

// containers reads maxNeverUsedIntervalMs. Its 0 means never, and in server.Config the version's default.
func (b *builder) containers() error {
	if b.neverUsed.Key == "" {
		return nil
	}
	err := millis(func(b *builder) *time.Duration { return &b.cfg.NeverUsed }, 0)(b, b.neverUsed)
	if b.cfg.NeverUsed == 0 && behaviors.Of(b.cfg.Version).NeverUsed != 0 {
		b.cfg.NeverUsed = -1
	}
	return err
}

func (b *builder) multiReads() error {
	ops, err := b.multiReadLimit(b.multiReadOps)
	if err != nil {
		return err
	}
	b.cfg.MultiReadOps = int(min(ops, 1<<31-1))
	b.cfg.MultiReadBytes, err = b.multiReadLimit(b.multiReadBytes)
	return err
}

// multiReadLimit returns 0 for the version's default, and -1 for no limit.
func (b *builder) multiReadLimit(s Setting) (int64, error) {
	switch n, ok := s.integer(); {
	case s.Key == "":
		return 0, nil
	case behaviors.Of(cmp.Or(b.cfg.Version, wire.DefaultVersion)).MultiReadOps == 0:
		b.warn(s, "ignored, because zookeeperVersion="+string(b.cfg.Version)+" has no such limit")
		return 0, nil
	case !ok:
		return 0, s.wrong("it must be a number")
	case n <= 0:
		return -1, nil
	default:
		return n, nil
	}
}
