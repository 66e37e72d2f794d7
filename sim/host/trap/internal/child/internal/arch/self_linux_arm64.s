#include "textflag.h"

#define SYS_rt_sigreturn 139

// onSignal is a signal handler of this process. One written in Go would need the scheduler, which may be waiting for this thread.
TEXT onSignal<>(SB), NOSPLIT|NOFRAME, $0
	MOVD ·SignalFlag(SB), R0
	MOVD $1, R1
	STLRW R1, (R0)
	RET

TEXT returnFromHandler<>(SB), NOSPLIT|NOFRAME, $0
	MOVD $SYS_rt_sigreturn, R8
	SVC

// The counter's frequency is between 24 MHz and 1 GHz, so it is scaled.
//
// func Cycles() uint64
TEXT ·Cycles(SB), NOSPLIT, $0-8
	MOVD $2000000000, R1
	MRS  CNTFRQ_EL0, R2
	UDIV R2, R1
	MRS  CNTVCT_EL0, R0
	MUL  R1, R0
	MOVD R0, ret+0(FP)
	RET

// func SignalHandler() (handler, restorer uintptr)
TEXT ·SignalHandler(SB), NOSPLIT, $0-16
	MOVD $onSignal<>(SB), R0
	MOVD R0, handler+0(FP)
	MOVD $returnFromHandler<>(SB), R0
	MOVD R0, restorer+8(FP)
	RET

// The field m of the runtime's structure g follows the stack's bounds, its two guards, and the lists of panics and defers.
#define g_m 48

// func RuntimeThread() *[16]uint64
TEXT ·RuntimeThread(SB), NOSPLIT, $0-8
	MOVD g_m(g), R0
	MOVD R0, ret+0(FP)
	RET
