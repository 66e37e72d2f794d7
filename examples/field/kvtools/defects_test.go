//go:build zoobreak_exact

package kvtools

import (
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

// Each test replays the shrunk plan of a defect in ../DEFECTS.md, and fails until the library has fixed it.

func TestDefectKvtoolsExpiry(t *testing.T) {
	zootest.Run(t, "zb1:ePlorSZbpNa_DoIwEAbwVyHsllIOBDefwcG5lhMJyBmuovHpjZBoS-KfxK1Dp-_35e6-1vlGtOtRN68HXvXx1CJH-xrbMmoGS9Q6uEONl4WhbsC-Qv5YTP_rKniMOwxKbfXMEkSaAo-EIAoFHJiz9fiwq-oOx9ir8aqlWKhM5OFPslttzWFtemLeTCjsYC8dbRkXMkmUzBPIVZaCVOpNAeJ_xN0NPdeewnhqT4GEHus9AAD__2_-lcw", TestWatchAcrossSessions)
}
