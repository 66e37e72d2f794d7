package web_test

import (
	"flag"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/browser"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var pictures = flag.String("pictures", "", "where to keep pictures of the page")

func TestButtonsAndAViolationStay(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	server := httptest.NewServer(open(t))
	t.Cleanup(server.Close)
	p := browser.For(t)
	after := func(statement, expression string) (answer string) {
		t.Helper()
		require.NoError(t, p.Ask(statement+"; busy.then(() => "+expression+")", &answer))
		return answer
	}
	const places = `JSON.stringify([...document.querySelectorAll("button")].map(b => [b.offsetLeft, b.offsetTop]))`
	const visible, hint = `document.body.innerText`, `document.querySelector("[data-do=hint]").click()`
	require.NoError(t, p.Go(server.URL))
	for _, width := range []int{360, 1280} {
		require.NoError(t, p.Look(width, 800, "light", "screen"))
		first := after("", places)
		for _, command := range []string{"wait 46ms", "help", "pause A 6", "end"} {
			require.Equal(t, first, after(`act("`+command+`")`, places), command)
		}
		require.Regexp(t, "(?s)It takes.*Read the report.*VIOLATION", after(hint, visible))
		require.Equal(t, first, after("", places))
		require.NoError(t, p.Keep(*pictures, "play"))
		require.NotContains(t, after(`act("undo"); act("undo"); act("undo")`, visible), "VIOLATION")
	}
	require.Empty(t, p.Complaints)
}
