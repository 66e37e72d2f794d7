#include "go_asm.h"
#include "textflag.h"

#define SYS_rt_sigprocmask 14
#define SYS_clone 56
#define SYS_exit 60
#define SYS_ptrace 101
#define SIG_SETMASK 2

// SWAP_MASK exchanges the thread's signal mask with the local variable.
#define SWAP_MASK \
	MOVL $SIG_SETMASK, DI;        \
	LEAQ mask-8(SP), SI;          \
	MOVQ SI, DX;                  \
	MOVL $8, R10;                 \
	MOVL $SYS_rt_sigprocmask, AX; \
	SYSCALL

// func TransferAsTracer(pid, memory int, all []Transfer) (tid, result int)
TEXT ·TransferAsTracer(SB), NOSPLIT, $8-56
	MOVQ  $0, result+48(FP)
	MOVQ  $-1, mask-8(SP)
	SWAP_MASK
	MOVL  $const_tracerFlags, DI
	XORL  SI, SI                 // the caller's stack
	MOVL  $SYS_clone, AX
	SYSCALL
	TESTQ AX, AX
	JZ    tracer
	MOVQ  AX, tid+40(FP)
	SWAP_MASK
	RET

tracer:
	MOVL $const_ptraceSeize, DI
	MOVQ pid+0(FP), SI
	XORL DX, DX
	XORL R10, R10
	MOVL $SYS_ptrace, AX
	SYSCALL
	MOVQ memory+8(FP), DI
	MOVQ all_base+16(FP), BX
	MOVQ all_len+24(FP), R12

next:
	MOVQ  Transfer_Number(BX), AX
	MOVQ  (Transfer_Bytes+0)(BX), SI
	MOVQ  (Transfer_Bytes+8)(BX), DX
	MOVQ  Transfer_Address(BX), R10
	SYSCALL
	TESTQ AX, AX
	JS    done
	ADDQ  $Transfer__size, BX
	DECQ  R12
	JNZ   next

done:
	MOVQ AX, result+48(FP)
	XORL DI, DI
	MOVL $SYS_exit, AX
	SYSCALL
	UNDEF
