package recipes_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/recipes"
)

// afterRefusedSet calls a function whenever a Set is refused.
type afterRefusedSet struct {
	client.Client
	do func()
}

func (c afterRefusedSet) Set(ctx context.Context, path client.Path, data []byte, version int32) (client.Stat, error) {
	stat, err := c.Client.Set(ctx, path, data, version)
	if err != nil && !client.Retryable(err) {
		c.do()
	}
	return stat, err
}

// The reply to the first try is lost, the second is refused, and the caller gives up before it has read whose data is there.
func TestAFillThatMayHaveTakenEffectSaysSo(t *testing.T) {
	tell(t, func(w clienttest.World) {
		c, edge := w.Open(clienttest.Options{})
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		r, _, err := recipes.OpenRendezvous(ctx, c, "/meet")
		require.NoError(t, err)
		require.NoError(t, c.Runtime().Sleep(ctx, w.Timeout/100)) // until the grant has set its watch
		edge.LoseReply()
		err = recipes.NewRendezvous(afterRefusedSet{c, cancel}, r.Path()).Fill(ctx, []byte("here"))
		require.ErrorIs(t, err, context.Canceled)
		require.ErrorIs(t, err, client.ErrUnknownOutcome)
		data, err := r.Meet(context.Background())
		require.NoError(t, err)
		require.Equal(t, "here", string(data))
	})
}
