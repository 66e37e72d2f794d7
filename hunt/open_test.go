package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheVersionInSomebodysTest(t *testing.T) {
	require.Equal(t, "v1.2.3", versionOfSource("/go/pkg/mod/"+module+"@v1.2.3/scenarios/campaign/open.go"))
	require.Equal(t, "(devel)", versionOfSource("/src/me@work/zoobreak/scenarios/campaign/open.go"))
}
