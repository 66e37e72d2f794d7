package main_test

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
)

func TestDoctorTestsTheHost(t *testing.T) {
	realproc.Need(t)
	r := zoobreak(t, "doctor", "--host")
	require.Zero(t, r.code, r.out+r.err)
	require.Regexp(t, `^zoobreak .*\nplatform: linux/`+runtime.GOARCH+`, kernel \d.*\nprocessors: \d+ of .*\n(.*: ok.*\n){3,}$`, r.out)

	line := zoobreak(t, "doctor", "--host", "--json").lines(t)[0]
	require.Equal(t, "host", line["type"])
	require.NotEmpty(t, line.list(t, "checks"))
	require.Equal(t, 64, zoobreak(t, "doctor", "--host", "register").code)
}
