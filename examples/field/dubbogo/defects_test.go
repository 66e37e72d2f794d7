//go:build zoobreak_exact

package dubbogo

import (
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

// Each test replays the shrunk plan of a defect in ../DEFECTS.md, and fails until the library has fixed it.

func TestDefectQueuedCall(t *testing.T) {
	zootest.Run(t, "zb1:ePlorSZblNbPToQwEAbwVyGc1JhZ2vKnmz36AiYePHmAZZZtFmcMtFmzT29aqoIbg964AOnXX2a-Vc4X5mbA-vT9gO_161uP4-ZgsG83rWsa7nid_bXLH-bPtVdoKImfBJ_509HZls_0bOzxkfseBzg42otduM866XhgZw2hf_Fygpu7Bya6hcE3ztHuohM_vWJqcdknocoS7u20sOZ0JCi5HcMfFORZPiZhw37Ov5f7FKkzhOGWu1CiWYAsQad_gnR9qBmtfGZLK610VZRVpnQh5FZU2S_cxMJXAaUs_kVsWSHiQSOvKY4vXlMk6cLRRwAAAP__d0u_ww", TestShutdownWithPoller)
}
