package properties

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNodesThatExistAreListedBeforeMissingOnes(t *testing.T) {
	c := newRun().commit(1, "/owner=a").commit(2, "/size=2").always(func(t *Tree) error {
		if t.Get("/size").Exists() && t.Get("/owner").Exists() && !t.Get("/spare").Exists() {
			return errors.New("no spare")
		}
		return nil
	})
	require.Contains(t, c.Findings[0].Detail, "  /size: missing -> \"2\"\n  /owner: \"a\"\n  /spare: missing\n")
}
