package main_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// A person in a terminal: what is typed is answered, and the end is the end.
func TestInspectInATerminal(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	finding, err := filepath.Abs("../../reports/page/testdata/lost-update")
	require.NoError(t, err)
	x := open(t, 120, 40, binary+" inspect "+finding)
	x.shows("client B writes the counter of /lock = 1 (version 2)")
	x.types("previous")
	x.shows("client B is notified that it may have lost /lock")
	x.types("print 3")
	x.shows("leading")
	x.types("quit")
	x.shows("it is over")
}
