package rewrite

import "github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/symbols"

// No system call is rewritten on this architecture, so all of them trap.

func (*Plan) addLibraryCalls(*symbols.File, []byte, []byte) {}
func (*Plan) addCalls([]byte, uint64, map[uint64]bool)      {}
