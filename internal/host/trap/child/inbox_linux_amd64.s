#include "go_asm.h"
#include "textflag.h"

#define SYS_rt_sigreturn 15

// onTimeout is a signal handler of this process. One written in Go would need the scheduler, which may be waiting for this thread.
TEXT onTimeout<>(SB), NOSPLIT|NOFRAME, $0
	LEAQ ·inbox(SB), AX
	MOVL $1, (timedBuffer_buffer+notification_flags)(AX)
	RET

TEXT returnFromHandler<>(SB), NOSPLIT|NOFRAME, $0
	MOVL $SYS_rt_sigreturn, AX
	SYSCALL

// func cycles() uint64
TEXT ·cycles(SB), NOSPLIT, $0-8
	RDTSC
	SHLQ $32, DX
	ORQ  DX, AX
	MOVQ AX, ret+0(FP)
	RET

// func timeoutHandler() (handler, restorer uintptr)
TEXT ·timeoutHandler(SB), NOSPLIT, $0-16
	LEAQ onTimeout<>(SB), AX
	MOVQ AX, handler+0(FP)
	LEAQ returnFromHandler<>(SB), AX
	MOVQ AX, restorer+8(FP)
	RET
