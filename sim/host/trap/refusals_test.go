package trap

import (
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

func TestWhichFailuresFollowFromARefusal(t *testing.T) {
	const crash, declared = history.Crashed, history.DeclaredFailure
	type failure = history.ProcessFailure
	for name, c := range map[string]struct {
		failure failure
		printed string
		wentOn  bool
		after   time.Duration
		want    string
	}{
		"dies at once":             {failure: failure{Kind: crash}, want: "unshare"},
		"dies later":               {failure: failure{Kind: crash}, after: time.Second},
		"dies after connecting":    {failure: failure{Kind: crash}, wentOn: true},
		"names the error late":     {failure: failure{Kind: crash, Message: "OSError: [Errno 38]"}, wentOn: true, after: time.Hour, want: "unshare"},
		"names a routine call":     {failure: failure{Kind: crash, Message: "statx: Function not implemented"}, want: "statx"},
		"names another error":      {failure: failure{Kind: crash, Message: "ENOENT: no such file, statx 'a'"}, wentOn: true},
		"complains, then dies":     {failure: failure{Kind: crash}, printed: "fatal: ENOSYS", after: time.Second / 2, want: "unshare"},
		"complains, and goes on":   {failure: failure{Kind: crash}, printed: "warning: ENOSYS", wentOn: true},
		"lacks a module":           {failure: failure{Kind: crash, Exception: "ModuleNotFoundError"}},
		"declares another failure": {failure: failure{Kind: declared, Message: "lost a write"}, printed: "warning: ENOSYS"},
		"declares that one":        {failure: failure{Kind: declared, Message: "cannot unshare"}, want: "unshare"},
		"fails a test":             {failure: failure{Kind: crash, Message: "ENOSYS", Test: &history.FailedTest{Report: []string{"assert 1 == 2"}}}},
	} {
		var g Guest
		for _, call := range []string{"unshare", "statx"} {
			g.refusals.add(refusal{limit: history.Limit{Cause: call}, errno: syscall.ENOSYS, name: call, routine: call == "statx"})
		}
		if g.output.add(c.printed, 0); c.wentOn {
			g.wentOn()
		}
		got := ""
		if r := g.refusals.causeOf(c.failure, &g.output, clock.Instant(c.after)); r != nil {
			got = r.name
		}
		assert.Equal(t, c.want, got, name)
	}
}
