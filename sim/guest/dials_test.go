package guest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

func TestTheLibraryOfADial(t *testing.T) {
	std, test := history.Site{Package: "net", Origin: history.InStandard}, history.Site{Package: "example.org/zk", Origin: history.InTest}
	wrapper, zk, app := history.Site{Package: "example.org/kit/sd/zk"}, history.Site{Package: "github.com/go-zookeeper/zk"}, history.Site{Package: "example.org/app"}
	require.Equal(t, zk.Package, libraryIn([]history.Site{std, wrapper, zk}))
	require.Equal(t, wrapper.Package, libraryIn([]history.Site{std, wrapper, app, test}))
	require.Empty(t, libraryIn([]history.Site{std, test}))
}
