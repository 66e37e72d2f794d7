package guest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
)

func TestTheLibraryOfADial(t *testing.T) {
	std, test := history.Site{Package: "net", Origin: history.InStandard}, history.Site{Package: "example.org/zk", Origin: history.InTest}
	wrapper, zk, app := history.Site{Package: "example.org/kit/sd/zk"}, history.Site{Package: "github.com/go-zookeeper/zk"}, history.Site{Package: "example.org/app"}
	require.Equal(t, zk.Package, goroutines.LibraryIn([]history.Site{std, wrapper, zk}))
	require.Equal(t, wrapper.Package, goroutines.LibraryIn([]history.Site{std, wrapper, app, test}))
	require.Empty(t, goroutines.LibraryIn([]history.Site{std, test}))
}
