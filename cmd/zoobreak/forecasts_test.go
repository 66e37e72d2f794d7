package main_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// badWriteScript makes a forecast wrong: it writes from a null pointer, which must fail with EFAULT and not crash it.
const badWriteScript = `
import ctypes, os, time
time.sleep(1)
counter, libc = os.eventfd(0), ctypes.CDLL(None)
for i in range(9):
    os.eventfd_write(counter, 1)
    assert libc.write(counter, None, 8) == -1
time.sleep(1000)
`

func TestARunWithAWrongForecastIsRepeatedWithout(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"w.py": badWriteScript})
	r := zoobreak("doctor", "--clients", "1", "--seeds", "1..3", "--", "/usr/bin/python3", "-S", "w.py")
	assert.Regexp(t, `there [1-9] of them from a snapshot: 0 mismatches`, r.out, r.err)
}
