#include "go_asm.h"
#include "textflag.h"

#define SYS_exit 93
#define SYS_ptrace 117
#define SYS_rt_sigprocmask 135
#define SYS_clone 220
#define SIG_SETMASK 2

// SWAP_MASK exchanges the thread's signal mask with the local variable.
#define SWAP_MASK \
	MOVD $SIG_SETMASK, R0;        \
	MOVD $mask-8(SP), R1;         \
	MOVD R1, R2;                  \
	MOVD $8, R3;                  \
	MOVD $SYS_rt_sigprocmask, R8; \
	SVC

// func TransferAsTracer(pid, memory int, all []Transfer) (tid, result int)
TEXT ·TransferAsTracer(SB), NOSPLIT, $16-56
	MOVD ZR, result+48(FP)
	MOVD $-1, R0
	MOVD R0, mask-8(SP)
	SWAP_MASK
	MOVD $const_tracerFlags, R0
	MOVD ZR, R1                 // the caller's stack
	MOVD $SYS_clone, R8
	SVC
	CBZ  R0, tracer
	MOVD R0, tid+40(FP)
	SWAP_MASK
	RET

tracer:
	MOVD $const_ptraceSeize, R0
	MOVD pid+0(FP), R1
	MOVD ZR, R2
	MOVD ZR, R3
	MOVD $SYS_ptrace, R8
	SVC
	MOVD all_base+16(FP), R4
	MOVD all_len+24(FP), R5

next:
	MOVD memory+8(FP), R0
	LDP  Transfer_Bytes(R4), (R1, R2)
	MOVD Transfer_Address(R4), R3
	MOVD Transfer_Number(R4), R8
	SVC
	TBNZ $63, R0, done
	ADD  $Transfer__size, R4
	SUB  $1, R5
	CBNZ R5, next

done:
	MOVD R0, result+48(FP)
	MOVD ZR, R0
	MOVD $SYS_exit, R8
	SVC
	UNDEF
