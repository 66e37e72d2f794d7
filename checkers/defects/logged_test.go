package defects

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
)

func TestALoggedExceptionIsNamedByItsTraceOrItsMessage(t *testing.T) {
	const bare, described = "java.lang.NullPointerException", "starts again after java.lang.NullPointerException: Cannot invoke " + nullPathText
	const unchanged, none, own = "", "nothing follows", "\tat acme.Paths.parse(Paths.java:3)"
	for _, c := range []struct{ line, below, want string }{
		{bare, unchanged, "curator/null-path"},
		{described, none, "curator/null-path"},
		{bare, none, ""},
		{described, own, ""},
	} {
		log, _ := recordedRun(t, "curator-null-path")
		i := slices.IndexFunc(log.Ops, func(op history.Op) bool { return strings.Contains(op.Name, bare) })
		if log.Ops[i].Name = c.line; c.below != unchanged {
			log.Ops[i+1].Name = c.below
		}
		e, _ := frames.FindMistake(c.line)
		d, _ := OfLogged(held.Of(log), &log.Ops[i], e)
		assert.Equal(t, c.want, d.Name, c)
	}
}
