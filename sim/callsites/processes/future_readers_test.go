package processes

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
)

func TestAFutureIsReadOnlyIfTheUsersCodeGetsItsException(t *testing.T) {
	const executor, own, thread = "java.util.concurrent.AbstractExecutorService.", "acme.Jobs.finish", "java.lang.Thread.run"
	for _, c := range []struct {
		callers []string
		want    futureReader
	}{
		{[]string{own}, passesItOn},
		{[]string{"com.google.common.util.concurrent.Futures.getDone", own, thread}, passesItOn},
		{[]string{"acme.Jobs.invokeAll"}, passesItOn},
		{[]string{own, executor + "invokeAll", own}, passesItOn}, // a task that runs in the caller's thread
		{nil, passesItOn},
		{[]string{executor + "invokeAll", own}, dropsIt},
		{[]string{"org.springframework.Task.done", thread}, dropsIt},
		{[]string{executor + "doInvokeAny", executor + "invokeAny", own}, withholdsIt},
	} {
		var stack []history.Site
		for _, method := range append([]string{futureTask + ".report", futureTask + ".get"}, c.callers...) {
			stack = append(stack, frames.Java(method, "A.java", 1))
		}
		assert.Equal(t, c.want, readerOf(stack), c.callers)
	}
}
