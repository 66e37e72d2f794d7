//go:build !linux

package main

import "time"

// Only the rows of real processes leave orphans, and those need Linux.

func adoptOrphans() error { return nil }

func awaitOrphans() time.Duration { return 0 }
