//go:build zoobreak_exact

package prometheus

import (
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

// Each test replays the shrunk plan of a defect in ../DEFECTS.md, and fails until the library has fixed it.

func TestDefectTreecacheRetryLeak(t *testing.T) {
	zootest.Run(t, "zb1:ePlorSZblJZNTsMwFISvYmUFCFw7adyYLTdArBAsTDpNo7h5ke1IiNOjOmp-RCl0Z1lPbzHzeTx_4vxF9OFgmumAT3PoLPxqV8NuV52jA8Ie_czfihz1oW7xYGGai2wuRx-ZxS6wumXBAaUp9-A3d69EDdDBvTjg6Xh5yy3RibHSUnxOc_Ml1zL10fOUZzrzbPw-54EzTGo1TK65ENKzsg8shtQpx9hbL0Q2xt_7fYK2qltEk6vYoUnyVPEi-RdHz7Bktv48TkWWiyIXaiO03qS5kLn6hTC5QGrNU1lcRdXPQrFQJnJ1VHHkalAyZumZInFJsmmfVtO-Qe9kAeR3AAAA__9xXNEk", TestReloads)
}

func TestDefectTreecacheStop(t *testing.T) {
	zootest.Run(t, "zb1:ePlorSZblNbBboQgEAbgV5l4blBMtSY99hV67YHaUUwRCGBc9-k3sAmsrht3b54Mmfnyz3_I-azUr0H2nz7wxEYt0ObdgOIv10aN6DhO9lj-Pc0N-5l5iIOE9FfiJ_9tEL9Yy5F0k2zpZ9gszMy1HBxnDqTvd-DXv8_AoBYLUArhEsBqgEBJUTU2AClHC_4uQwyhn7cMZT9IDMHRh8asKClr0mRPqYlvT3zq9-SneuCHrsB8kOolMeuDt_VS2FShtFgiDepjcq-dbCP5OrEILiTsLatLAAAA__-qh8Ii", TestTreeCache)
}
