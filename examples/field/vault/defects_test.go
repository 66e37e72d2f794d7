//go:build zoobreak_exact

package vault

import (
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

// Each test replays the shrunk plan of a defect in ../DEFECTS.md, and fails until the library has fixed it.

func TestDefectVaultRetryLeak(t *testing.T) {
	zootest.Run(t, "zb1:ePlorSZblJdBS8QwEIX_StiTis42TZM23jwIgjfBi-ChsmMJrUloXdH99ZIssrvQcTu30PfRpvPeI-RsnHchvI3Y9ocFfrcfccBp_e5w2Ky_0m4P1nZhDNtP5_FmwLb_N5an6K2IbsBJbKNwXuxC6BEjjnBx9RLCY14_3KXIXsKz_yvnkd0KqknsD35xMh-hoCYUDQ2hGJCkUpEK9R3yOShSMaRiCaWBklQ0qVATsOQELDkBOzeB1-sV-s55zJ3o8pUjSCgNNKtFtXvCmC4Im_v04p_ZEppCy9IUpdZ1oZTVVU20Ui6qoZyv4f7PyBamBOaDZilec_CUVQaeAszCKx7O2jsPBsXDDQ-3HDx1ioVrHs7y1PI8tTxPbfb0-HD4DQAA__-k0ePd", TestRepeatedExpiry)
}
