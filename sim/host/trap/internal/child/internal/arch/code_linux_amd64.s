#include "go_asm.h"
#include "textflag.h"

// These functions never run in this process. Their bytes are copied into programs, so they must not refer to any symbol.

#define SYS_mmap 9
#define SYS_sched_yield 24
#define SYS_nanosleep 35
#define SYS_clone 56
#define SYS_gettid 186
#define SYS_exit_group 231
#define SYS_gettimeofday 96
#define SYS_time 201
#define SYS_clock_gettime 228

// launcher makes the system calls of a table, whose rows have a number and five arguments. If one fails, the exit code is
// its error number.
TEXT launcher<>(SB), NOSPLIT|NOFRAME, $0
	MOVQ $const_LauncherTable, BX

next:
	MOVQ 0(BX), AX
	MOVQ 8(BX), DI
	MOVQ 16(BX), SI
	MOVQ 24(BX), DX
	MOVQ 32(BX), R10
	MOVQ 40(BX), R8
	ADDQ $48, BX
	SYSCALL
	NEGQ AX
	JLE  next
	MOVQ AX, DI
	MOVL $SYS_exit_group, AX
	SYSCALL

// report makes the system call before it again, with the result in place of the number. The kernel has left the
// address after that call in CX.
TEXT report<>(SB), NOSPLIT|NOFRAME, $0
	ORL  $const_reportBit, AX
	SUBQ $2, CX
	JMP  CX

// mapClock maps the clock page, and repeats the system call before it, whose number it is given as the result.
TEXT mapClock<>(SB), NOSPLIT|NOFRAME, $0
	LEAQ  -128(SP), SP // past the red zone
	PUSHQ AX
	PUSHQ CX
	PUSHQ DI
	PUSHQ SI
	PUSHQ DX
	PUSHQ R10
	PUSHQ R8
	PUSHQ R9
	MOVQ  $const_ClockCode, DI
	MOVL  $const_ClockSize, SI
	MOVL  $7, DX              // PROT_READ | PROT_WRITE | PROT_EXEC
	MOVL  $0x100001, R10      // MAP_SHARED | MAP_FIXED_NOREPLACE
	MOVL  $const_ClockFD, R8
	XORL  R9, R9
	MOVL  $SYS_mmap, AX
	SYSCALL
	POPQ  R9
	POPQ  R8
	POPQ  R10
	POPQ  DX
	POPQ  SI
	POPQ  DI
	POPQ  CX
	POPQ  AX
	LEAQ  128(SP), SP
	SUBQ  $2, CX
	JMP   CX

// substitute stops in a harmless call, makes the call of the clock page, and returns to the address in CX with its result.
TEXT substitute<>(SB), NOSPLIT|NOFRAME, $0
	LEAQ  -128(SP), SP // past the red zone
	PUSHQ CX
	PUSHQ DI
	PUSHQ SI
	PUSHQ DX
	PUSHQ R10
	PUSHQ R8
	PUSHQ R9
	MOVQ  $(const_ClockData+Clock_substitute), CX
	MOVQ  (Call_Args+0)(CX), DI
	MOVQ  (Call_Args+8)(CX), SI
	MOVQ  (Call_Args+16)(CX), DX
	MOVQ  (Call_Args+24)(CX), R10
	MOVQ  (Call_Args+32)(CX), R8
	MOVQ  (Call_Args+40)(CX), R9
	MOVL  $SYS_gettid, AX
	SYSCALL                                       // returns the number of the call
	SYSCALL
	POPQ  R9
	POPQ  R8
	POPQ  R10
	POPQ  DX
	POPQ  SI
	POPQ  DI
	POPQ  CX
	LEAQ  128(SP), SP
	JMP   CX

// park calls sched_yield, and goes on at the address in the clock page with all registers and flags as they were.
TEXT park<>(SB), NOSPLIT|NOFRAME, $0
	LEAQ  -136(SP), SP // past the red zone, and a word for the address
	PUSHQ AX
	PUSHQ CX
	PUSHQ R11
	MOVQ  $const_ClockData, AX
	MOVQ  Clock_resume(AX), AX
	MOVQ  AX, 24(SP)
	MOVL  $SYS_sched_yield, AX
	SYSCALL
	POPQ  R11
	POPQ  CX
	POPQ  AX
	BYTE  $0xc2                // RET $128
	WORD  $128

// poll counts a poll of a Go program, and sleeps if there have been enough. It changes only the flags.
TEXT poll<>(SB), NOSPLIT|NOFRAME, $0
	PUSHQ AX
	MOVQ  $const_ClockData, AX
	INCQ  Clock_polls(AX)
	CMPQ  Clock_polls(AX), $const_pollsPerPause
	JB    done
	PUSHQ CX
	PUSHQ R11
	PUSHQ DI
	PUSHQ SI
	PUSHQ $const_pollPause // a timespec
	PUSHQ $0
	MOVQ  SP, DI
	XORL  SI, SI
	MOVL  $SYS_nanosleep, AX
	SYSCALL
	POPQ  AX
	POPQ  AX
	POPQ  SI
	POPQ  DI
	POPQ  R11
	POPQ  CX

done:
	POPQ AX
	RET

// interject makes the call of the clock page and stores its result there. Then it repeats the system call before the address
// in CX, whose number is in AX. It changes no flag.
TEXT interject<>(SB), NOSPLIT|NOFRAME, $0
	LEAQ  -128(SP), SP // past the red zone
	PUSHQ AX
	PUSHQ CX
	PUSHQ DI
	PUSHQ SI
	PUSHQ DX
	PUSHQ R10
	PUSHQ R8
	PUSHQ R9
	MOVQ  $(const_ClockData+Clock_interjected), CX
	MOVL  Call_Number(CX), AX
	MOVQ  (Call_Args+0)(CX), DI
	MOVQ  (Call_Args+8)(CX), SI
	MOVQ  (Call_Args+16)(CX), DX
	MOVQ  (Call_Args+24)(CX), R10
	MOVQ  (Call_Args+32)(CX), R8
	MOVQ  (Call_Args+40)(CX), R9
	SYSCALL
	MOVQ  $const_ClockData, CX
	MOVQ  AX, Clock_result(CX)
	POPQ  R9
	POPQ  R8
	POPQ  R10
	POPQ  DX
	POPQ  SI
	POPQ  DI
	POPQ  CX
	POPQ  AX
	LEAQ  128(SP), SP
	LEAQ  -2(CX), CX
	JMP   CX

// fork calls clone with the arguments of the clock page, and goes on as report does, in the caller and in the new process.
// It cannot use the stack, which these may share.
TEXT fork<>(SB), NOSPLIT|NOFRAME, $0
	MOVQ $(const_ClockData+Clock_fork), CX
	MOVQ Fork_flags(CX), DI
	MOVQ Fork_stack(CX), SI
	MOVL $SYS_clone, AX
	SYSCALL
	MOVQ $(const_ClockData+Clock_fork), CX
	MOVQ Fork_di(CX), DI
	MOVQ Fork_si(CX), SI
	MOVQ Fork_instruction(CX), CX
	ORL  $const_reportBit, AX
	JMP  CX

// EACH applies a macro to the registers that a system call preserves, and to their places in a context.
#define EACH(do) \
	do(BX, 0); do(DX, 8); do(SI, 16); do(DI, 24); do(BP, 32); do(SP, 40); do(R8, 48); \
	do(R9, 56); do(R10, 64); do(R12, 72); do(R13, 80); do(R14, 88); do(R15, 96)

#define SAVE(register, at) MOVQ register, (Context_general+at)(R11)
#define LOAD(register, at) MOVQ (Context_general+at)(R11), register

// save stores the registers of a thread in the agent's memory, and enters the agent.
TEXT save<>(SB), NOSPLIT|NOFRAME, $0
	MOVQ    $const_ScratchAddress, R11
	EACH(SAVE)
	LEAQ    (Context_flags+8)(R11), SP
	PUSHFQ
	MOVQ    $const_AgentCode, CX
	CMPB    Context_xsave(R11), $0
	JEQ     legacy
	MOVL    $-1, AX                      // all state that the processor has
	MOVL    AX, DX
	XSAVE64 AgentMemory_Vectors(R11)
	JMP     CX

legacy:
	FXSAVE64 AgentMemory_Vectors(R11)
	JMP      CX

// agent stops in gettid, whose first argument is the result of the previous request. If that returns 1, it makes the requested
// call. If it returns 0, it loads the registers and goes back to the system call instruction at which they were saved.
TEXT agent<>(SB), NOSPLIT|NOFRAME, $0
next:
	MOVQ AX, DI
	MOVL $SYS_gettid, AX
	SYSCALL
	MOVQ $const_ScratchAddress, R11
	TESTL AX, AX
	JZ   leave
	LEAQ AgentMemory_Request(R11), CX
	MOVL Call_Number(CX), AX
	MOVQ (Call_Args+0)(CX), DI
	MOVQ (Call_Args+8)(CX), SI
	MOVQ (Call_Args+16)(CX), DX
	MOVQ (Call_Args+24)(CX), R10
	MOVQ (Call_Args+32)(CX), R8
	SYSCALL
	JMP  next

legacy:
	FXRSTOR64 AgentMemory_Vectors(R11)
	JMP       general

leave:
	CMPB     Context_xsave(R11), $0
	JEQ      legacy
	MOVL     $-1, AX
	MOVL     AX, DX
	XRSTOR64 AgentMemory_Vectors(R11)

general:
	LEAQ     Context_flags(R11), SP
	POPFQ
	EACH(LOAD)
	MOVQ     Context_number(R11), AX
	MOVQ     Context_instruction(R11), CX
	JMP      CX

// NEXT leaves the clock page in CX, and in AX what Clock.Read would return.
#define NEXT \
	MOVQ  $const_ClockData, CX;    \
	MOVQ  $const_jitterFactor, AX; \
	IMULQ Clock_Now(CX), AX;       \
	SHRQ  $32, AX;                 \
	ANDQ  Clock_Jitter(CX), AX;    \
	ADDQ  Clock_Step(CX), AX;      \
	ADDQ  Clock_Now(CX), AX

// ticks stands in for rdtsc. It reads the monotonic clock as a processor of 2 GHz would count it.
TEXT ticks<>(SB), NOSPLIT|NOFRAME, $0
	PUSHFQ
	PUSHQ CX
	NEXT
	MOVQ  AX, Clock_Now(CX)
	MOVQ  AX, DX
	CMPQ  AX, Clock_Limit(CX)
	JLE   done
	PUSHQ DI
	PUSHQ SI
	PUSHQ R11
	MOVL  $1, DI                 // CLOCK_MONOTONIC
	XORL  SI, SI
	MOVL  $SYS_clock_gettime, AX // only to let time pass
	SYSCALL
	POPQ  R11
	POPQ  SI
	POPQ  DI

done:
	ADDQ DX, DX
	MOVL DX, AX
	SHRQ $32, DX
	POPQ CX
	POPFQ
	RET

// random stands in for rdrand, and stores the next number of SplitMix64 above its return address.
TEXT random<>(SB), NOSPLIT|NOFRAME, $0
	PUSHQ AX
	PUSHQ CX
	MOVQ  $const_ClockData, CX
	MOVQ  $0x9e3779b97f4a7c15, AX
	ADDQ  Clock_Random(CX), AX
	MOVQ  AX, Clock_Random(CX)
	MOVQ  AX, CX
	SHRQ  $30, CX
	XORQ  CX, AX
	MOVQ  $0xbf58476d1ce4e5b9, CX
	IMULQ CX, AX
	MOVQ  AX, CX
	SHRQ  $27, CX
	XORQ  CX, AX
	MOVQ  $0x94d049bb133111eb, CX
	IMULQ CX, AX
	MOVQ  AX, CX
	SHRQ  $31, CX
	XORQ  CX, AX
	MOVQ  AX, 24(SP)
	MOVL  $1, AX
	TESTL AX, AX                  // clears the other flags
	STC
	POPQ  CX
	POPQ  AX
	RET

// READ leaves the seconds of clock DX in AX and its nanoseconds in DX, or jumps to trap.
#define READ \
	NEXT;                             \
	CMPQ AX, Clock_Limit(CX);         \
	JGT  trap;                        \
	MOVQ AX, Clock_Now(CX);           \
	ADDQ Clock_Offsets(CX)(DX*8), AX; \
	XORL DX, DX;                      \
	MOVL $1000000000, CX;             \
	DIVQ CX

TEXT clockGettime<>(SB), NOSPLIT|NOFRAME, $0
	CMPL DI, $const_Clocks
	JAE  trap
	MOVL DI, DX
	READ
	MOVQ AX, 0(SI)
	MOVQ DX, 8(SI)
	XORL AX, AX
	RET

trap:
	MOVL $SYS_clock_gettime, AX
	SYSCALL
	RET

TEXT gettimeofday<>(SB), NOSPLIT|NOFRAME, $0
	TESTQ DI, DI
	JZ    trap
	TESTQ SI, SI
	JZ    read
	MOVQ  $0, (SI) // the time zone is UTC

read:
	XORL DX, DX
	READ
	MOVQ AX, 0(DI)
	MOVL DX, AX
	XORL DX, DX
	MOVL $1000, CX
	DIVL CX
	MOVQ AX, 8(DI)
	XORL AX, AX
	RET

trap:
	MOVL $SYS_gettimeofday, AX
	SYSCALL
	RET

TEXT time<>(SB), NOSPLIT|NOFRAME, $0
	XORL  DX, DX
	READ
	TESTQ DI, DI
	JZ    done
	MOVQ  AX, (DI)

done:
	RET

trap:
	MOVL $SYS_time, AX
	SYSCALL
	RET

// getcpu reports processor 0 of node 0.
TEXT getcpu<>(SB), NOSPLIT|NOFRAME, $0
	XORL  AX, AX
	TESTQ DI, DI
	JZ    node
	MOVL  AX, (DI)

node:
	TESTQ SI, SI
	JZ    done
	MOVL  AX, (SI)

done:
	RET

// getrandom fails with ENOSYS, upon which callers make the system call.
TEXT getrandom<>(SB), NOSPLIT|NOFRAME, $0
	MOVQ $-38, AX
	RET

#define STORE(function, field) \
	LEAQ function<>(SB), AX; \
	MOVQ AX, field(DI)

// func locate(c *machineCode)
TEXT ·locate(SB), NOSPLIT, $0-8
	MOVQ c+0(FP), DI
	STORE(launcher, machineCode_launcher)
	STORE(report, machineCode_report)
	STORE(mapClock, machineCode_mapClock)
	STORE(substitute, machineCode_substitute)
	STORE(park, machineCode_park)
	STORE(poll, machineCode_poll)
	STORE(interject, machineCode_interject)
	STORE(fork, machineCode_fork)
	STORE(ticks, machineCode_ticks)
	STORE(random, machineCode_random)
	STORE(save, machineCode_save)
	STORE(agent, machineCode_agent)
	STORE(clockGettime, machineCode_clockGettime)
	STORE(gettimeofday, machineCode_gettimeofday)
	STORE(time, machineCode_time)
	STORE(getcpu, machineCode_getcpu)
	STORE(getrandom, machineCode_getrandom)
	RET
