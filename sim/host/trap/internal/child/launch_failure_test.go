//go:build linux && (amd64 || arm64)

package child

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAFailedLaunchNamesTheRemedyForItsHost(t *testing.T) {
	for _, c := range []struct {
		errno         syscall.Errno
		release, want string
	}{
		{syscall.EINVAL, "5.15.0-91-generic", "this is Linux 5.15.0-91-generic.*5.19 or later; install a newer kernel"},
		{syscall.ENOSYS, "5.4.0", "install a newer kernel"},
		{syscall.EINVAL, "5.15.167.4-microsoft-standard-WSL2", "wsl --update"},
		{syscall.EINVAL, "5.19.0", "new enough.*emulator"},
		{syscall.ENOSYS, "6.10.14-linuxkit", "new enough.*Apple silicon"},
		{syscall.EINVAL, "", "5.19.*emulator"},
		{syscall.EBUSY, "6.6.87.2-microsoft-standard-WSL2", "networkingMode=nat"},
		{syscall.EBUSY, "6.8.0", "outside the sandbox"},
	} {
		assert.Regexp(t, c.want, explainLaunch(syscall.WaitStatus(c.errno<<8), c.release).Error())
	}
	assert.ErrorContains(t, explainLaunch(syscall.WaitStatus(syscall.SIGSEGV), "6.8.0"), "segmentation fault")
}
