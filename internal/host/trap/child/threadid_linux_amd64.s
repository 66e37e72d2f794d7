#include "textflag.h"

// The field m of the runtime's structure g follows the stack's bounds, its two guards, and the lists of panics and defers.
#define g_m 48

// func runtimeThread() *[16]uint64
TEXT ·runtimeThread(SB), NOSPLIT, $0-8
	MOVQ (TLS), AX
	MOVQ g_m(AX), AX
	MOVQ AX, ret+0(FP)
	RET
