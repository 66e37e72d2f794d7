//go:build zoobreak_exact

package gokit

import (
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

// Each test replays the shrunk plan of a defect in ../DEFECTS.md, and fails until the library has fixed it.

func TestDefectGokitExpiry(t *testing.T) {
	zootest.Run(t, "zb1:ePlorSZblJbBToAwDIZfpdlZR4bggJuvoGcPCHVZgM2sHIxPb9jAbWgUb4S06fL_X_72T5w_rH1x2E_xA9_75W1GKl41zmOh7KTXaK1DpWlFh-OtNcPvXJ5qOzB2hfjz5Ocdb6Qgb6PgdVsS-LV3hNImBVRcypLAxz1kKkHF27rZ2xeCr2169D_fMDRKG_TWKX8ZW8HLe96wS3Q87g9_GJwlegreUsLMBWhERonk9b8wyc-ARBfWsaBeTEWvoI_FH1fkmbAgbFr__RzJBwa948AthFPyPgMAAP__JqvKhQ", TestRegisterAcrossSessions)
}

func TestDefectGokitInstancer(t *testing.T) {
	zootest.Run(t, "zb1:ePlorSZbIpicq_Lzk4pSE7MRjNSKxNyCnNRi_bTM1JwU_fT87MwSRNSWZaaW6ybn55WlFqWnFuNNlqhKrRRAhV2qQnJGZk5KEbgQx4xNeENEwUQBXKajRGFqXnpmXio46NPBLdt8Qz0jMz0LJaJi1zOvuCQxLxlcSUGj2dgMEc9GOOLZEDViSYpX1GoJPVYNinG2v0xQIhEQAAD__5PClNM", TestInstancer)
}
