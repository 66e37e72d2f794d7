#include "textflag.h"

#define SYS_rt_sigreturn 15

// onSignal is a signal handler of this process. One written in Go would need the scheduler, which may be waiting for this thread.
TEXT onSignal<>(SB), NOSPLIT|NOFRAME, $0
	MOVQ ·SignalFlag(SB), AX
	MOVL $1, (AX)
	RET

TEXT returnFromHandler<>(SB), NOSPLIT|NOFRAME, $0
	MOVL $SYS_rt_sigreturn, AX
	SYSCALL

// func Cycles() uint64
TEXT ·Cycles(SB), NOSPLIT, $0-8
	RDTSC
	SHLQ $32, DX
	ORQ  DX, AX
	MOVQ AX, ret+0(FP)
	RET

// func processorFeatures() uint32
TEXT ·processorFeatures(SB), NOSPLIT, $0-4
	MOVL $1, AX
	CPUID
	MOVL CX, ret+0(FP)
	RET

// func SignalHandler() (handler, restorer uintptr)
TEXT ·SignalHandler(SB), NOSPLIT, $0-16
	LEAQ onSignal<>(SB), AX
	MOVQ AX, handler+0(FP)
	LEAQ returnFromHandler<>(SB), AX
	MOVQ AX, restorer+8(FP)
	RET

// The field m of the runtime's structure g follows the stack's bounds, its two guards, and the lists of panics and defers.
#define g_m 48

// func RuntimeThread() *[16]uint64
TEXT ·RuntimeThread(SB), NOSPLIT, $0-8
	MOVQ (TLS), AX
	MOVQ g_m(AX), AX
	MOVQ AX, ret+0(FP)
	RET
