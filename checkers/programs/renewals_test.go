package programs_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

// renewing has a leader that loses its session at 5 s, and makes its node again in a new one at 9 s.
func renewing(meanwhile func(*script)) *script {
	s := beginWithSession()
	s.change("/master", 1, "")
	s.tell(1, history.DeclaredLeader, "/master", nil)
	s.at(5*time.Second).loseSession(1, "/master")
	meanwhile(s)
	s.at(9*time.Second).connect(1, 11)
	s.change("/master", 11, "")
	return s.at(20 * time.Second).stop()
}

func TestAHolderIsJudgedByTheNodeThatItHasMadeAgain(t *testing.T) {
	renewing(func(*script) {}).finds(t)

	taken := renewing(func(s *script) {
		s.change("/master", 2, "")
		s.at(8*time.Second).change("/master", 2)
	})
	taken.finds(t, "leader-notified: it is partitioned")
	require.Contains(t, taken.onlyFinding(t).Message, "client B created /master at 5")
}
