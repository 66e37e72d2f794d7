#include "go_asm.h"
#include "textflag.h"

// These functions never run in this process. Their bytes are copied into programs, so they must not refer to any symbol. The
// assembler would put a long constant into a pool or into R27, so each is built in pieces.
//
// A system call changes only R0, and takes its number in R8. So R0 is the one register that is free after a call. Code that goes
// back to a program uses RET, which BTI does not check.

#define SYS_exit_group 94
#define SYS_nanosleep 101
#define SYS_clock_gettime 113
#define SYS_gettimeofday 169
#define SYS_getppid 173
#define SYS_gettid 178
#define SYS_clone 220
#define SYS_execve 221
#define SYS_mmap 222

#define CALL_KERNEL(number) MOVD $number, R8; SVC

#define SET32(value, r) MOVZ $((value)&0xffff), r; MOVK $((value)&0xffff0000), r
#define SET64(value, r) SET32(value, r); MOVK $((value)&0xffff00000000), r; MOVK $((value)&0xffff000000000000), r

// Code of the clock page finds its three pages with ADRP. N is the number of a register.
#define CODE_PAGE(n) WORD $(0x90000000+n)
#define DATA_PAGE(n) WORD $(0xb0000000+n)
#define AGENT_PAGE(n) WORD $(0xd0000000+n)

#define RET_TO_R0 WORD $0xd65f0000

// PUSH saves the registers of a system call except R0. It leaves four spare words from SPARE on, and skips the 16 bytes below
// the stack pointer, where Go keeps the frame pointer. The stack stays aligned to 16 bytes.
#define PUSH STP.W (R1, R2), -96(RSP); STP (R3, R4), 16(RSP); STP (R5, R8), 32(RSP)
#define POP LDP 32(RSP), (R5, R8); LDP 16(RSP), (R3, R4); LDP.P 96(RSP), (R1, R2)
#define SPARE 48

// LOAD_CALL loads the Call at an offset from R0.
#define LOAD_CALL(at) \
	MOVWU (at+Call_Number)(R0), R8;      \
	LDP   (at+Call_Args+32)(R0), (R4, R5); \
	LDP   (at+Call_Args+16)(R0), (R2, R3); \
	LDP   (at+Call_Args)(R0), (R0, R1)

// launcher makes the system calls of a table, whose rows have a number and five arguments. If one fails, the exit code is
// its error number.
TEXT launcher<>(SB), NOSPLIT|NOFRAME, $0
	SET32(const_LauncherTable, R19)

next:
	LDP.P 16(R19), (R8, R0)
	LDP.P 16(R19), (R1, R2)
	LDP.P 16(R19), (R3, R4)
	SVC
	TBZ   $63, R0, next
	NEG   R0, R0
	CALL_KERNEL(SYS_exit_group)

// spawner relies on a new program's registers being zero.
TEXT spawner<>(SB), NOSPLIT|NOFRAME, $0
	MOVD (RSP), R0
	ADD  $16, RSP, R19
	ADD  R0<<3, R19, R19 // the environment
	MOVD $17, R0         // SIGCHLD
	CALL_KERNEL(SYS_clone)
	CBNZ R0, execute

again:
	MOVD $17, R0
	CALL_KERNEL(SYS_clone)
	CBNZ R0, again // only a child leaves the loop

execute:
	MOVD ZR, R0
	MOVD R19, R2
	CALL_KERNEL(SYS_execve)
	MOVD $127, R0
	CALL_KERNEL(SYS_exit_group)

// probe and spin are described at the type Probe.
TEXT probe<>(SB), NOSPLIT|NOFRAME, $0
again:
	CALL_KERNEL(SYS_getppid)
	MOVD R0, R2
	MOVD $1, R0
	SET32(const_Scratch, R1)
	MOVK $(const_Scratch&0xffff00000000), R1
	CALL (R2)
	B    again

TEXT spin<>(SB), NOSPLIT|NOFRAME, $0
again:
	LDAXR (R1), R0
	STLXR R0, (R1), R2
	CBNZ  R2, again
	CBZ   R0, again
	RET

// mapClock maps the clock page, and repeats the system call before it, whose first argument it is given as the result. Its
// first instruction stands for that call, and is not copied.
TEXT mapClock<>(SB), NOSPLIT|NOFRAME, $0
call:
	SVC
	PUSH
	MOVD R0, SPARE(RSP)
	MOVZ $(const_ClockCode&0xffff0000), R0
	MOVK $(const_ClockCode&0xffff00000000), R0
	SET32(const_ClockSize, R1)
	MOVD $7, R2             // PROT_READ | PROT_WRITE | PROT_EXEC
	SET32(0x100001, R3)     // MAP_SHARED | MAP_FIXED_NOREPLACE
	MOVD $const_ClockFD, R4
	MOVD ZR, R5
	CALL_KERNEL(SYS_mmap)
	MOVD SPARE(RSP), R0
	POP
	B    call

// substitute stops in a harmless call, and makes the call of the clock page. No register is then left for the way back. So it
// stores the result, and repeats the thread's own call, which is answered with that result: see SubstituteEnded.
TEXT substitute<>(SB), NOSPLIT|NOFRAME, $0
	PUSH
	DATA_PAGE(0)
	MOVD Clock_resume(R0), R1
	MOVD R1, SPARE(RSP)
	LOAD_CALL(Clock_substitute)
	MOVD R8, (SPARE+8)(RSP)
	CALL_KERNEL(SYS_gettid) // returns the first argument
	MOVD (SPARE+8)(RSP), R8
	SVC
	DATA_PAGE(1)
	MOVD R0, Clock_result(R1)
	MOVD SPARE(RSP), R0
	MOVD R0, Clock_landing(R1)
	SUB  $const_callSize, R0
	POP
	RET_TO_R0

// park is entered with the number of sched_yield, and left by a tracer.
TEXT park<>(SB), NOSPLIT|NOFRAME, $0
	SVC
	UNDEF

// poll counts a poll of a Go program, and sleeps if there have been enough. It changes only R16 and the flags.
TEXT poll<>(SB), NOSPLIT|NOFRAME, $0
	PUSH
	DATA_PAGE(1)
	MOVD Clock_polls(R1), R2
	ADD  $1, R2
	MOVD R2, Clock_polls(R1)
	MOVZ $const_pollsPerPause, R3
	CMP  R3, R2
	BLO  done
	MOVD R0, R16
	SET32(const_pollPause, R1)
	STP  (ZR, R1), SPARE(RSP) // a timespec
	ADD  $SPARE, RSP, R0
	MOVD ZR, R1
	CALL_KERNEL(SYS_nanosleep)
	MOVD R16, R0

done:
	POP
	RET

// interject makes the call of the clock page, stores its result there, and goes on at the address there. It changes only R0.
TEXT interject<>(SB), NOSPLIT|NOFRAME, $0
	PUSH
	DATA_PAGE(0)
	LOAD_CALL(Clock_interjected)
	SVC
	DATA_PAGE(1)
	MOVD R0, Clock_result(R1)
	MOVD Clock_resume(R1), R0
	POP
	RET_TO_R0

// EACH applies a macro to the pairs of registers from R1 on, and to their places in a context.
#define EACH(do) \
	do(R1, R2, 0); do(R3, R4, 16); do(R5, R6, 32); do(R7, R8, 48); do(R9, R10, 64); \
	do(R11, R12, 80); do(R13, R14, 96); do(R15, R16, 112); do(R17, R18_PLATFORM, 128); do(R19, R20, 144); \
	do(R21, R22, 160); do(R23, R24, 176); do(R25, R26, 192); do(R27, g, 208); do(R29, R30, 224)

#define SAVE(a, b, at) STP (a, b), (Context_general+at)(R0)
#define LOAD(a, b, at) LDP (Context_general+at)(R0), (a, b)

// EACH_VECTOR applies a macro to the vector registers, four at a time, with R1 at their place in the agent's memory.
#define EACH_VECTOR(do) \
	ADD $AgentMemory_Vectors, R0, R1; \
	do(V0.B16, V1.B16, V2.B16, V3.B16); do(V4.B16, V5.B16, V6.B16, V7.B16); \
	do(V8.B16, V9.B16, V10.B16, V11.B16); do(V12.B16, V13.B16, V14.B16, V15.B16); \
	do(V16.B16, V17.B16, V18.B16, V19.B16); do(V20.B16, V21.B16, V22.B16, V23.B16); \
	do(V24.B16, V25.B16, V26.B16, V27.B16); do(V28.B16, V29.B16, V30.B16, V31.B16)

#define SAVE_VECTORS(a, b, c, d) VST1.P [a, b, c, d], 64(R1)
#define LOAD_VECTORS(a, b, c, d) VLD1.P 64(R1), [a, b, c, d]

// save stores the registers of a thread in the agent's memory, and enters the agent. A system call has just discarded what SVE
// has beyond these.
TEXT save<>(SB), NOSPLIT|NOFRAME, $0
	AGENT_PAGE(0)
	EACH(SAVE)
	MOVD RSP, R1
	MRS  NZCV, R2
	STP  (R1, R2), Context_stackAndFlags(R0)
	MRS  FPCR, R1
	MRS  FPSR, R2
	STP  (R1, R2), Context_floating(R0)
	MRS  TPIDR_EL0, R1
	MOVD R1, Context_threadPointer(R0)
	EACH_VECTOR(SAVE_VECTORS)
	MOVD R1, RSP // off the signal stack, which could not be changed otherwise
	CODE_PAGE(1)
	ADD  $(const_AgentCode&0xfff), R1
	JMP  (R1)

// agent stops in gettid, whose first argument is the result of the previous request. If that returns 1, it makes the requested
// call. If it returns 0, it loads the registers and goes to the code of Reentry.
TEXT agent<>(SB), NOSPLIT|NOFRAME, $0
next:
	CALL_KERNEL(SYS_gettid)
	MOVD R0, R1
	AGENT_PAGE(0)
	CBZ  R1, leave
	LOAD_CALL(AgentMemory_Request)
	SVC
	B    next

leave:
	EACH_VECTOR(LOAD_VECTORS)
	MOVD Context_threadPointer(R0), R1
	MSR  R1, TPIDR_EL0
	LDP  Context_floating(R0), (R1, R2)
	MSR  R1, FPCR
	MSR  R2, FPSR
	LDP  Context_stackAndFlags(R0), (R1, R2)
	MOVD R1, RSP
	MSR  R2, NZCV
	EACH(LOAD)
	MOVD Context_resume(R0), R0
	RET_TO_R0

// NEXT leaves the clock page in R2, and in R3 what Clock.Read would return. It compares that with the limit.
#define NEXT \
	DATA_PAGE(2);                   \
	SET64(const_jitterFactor, R3);  \
	MOVD Clock_Now(R2), R4;         \
	MUL  R4, R3;                    \
	MOVD Clock_Jitter(R2), R5;      \
	AND  R3>>32, R5, R3;            \
	MOVD Clock_Step(R2), R5;        \
	ADD  R5, R3;                    \
	ADD  R4, R3;                    \
	MOVD Clock_Limit(R2), R4;       \
	CMP  R4, R3

// ticks stands in for CNTVCT_EL0. It leaves the monotonic clock in R16, as a counter of 1 GHz has it, and changes nothing else.
TEXT ticks<>(SB), NOSPLIT|NOFRAME, $0
	PUSH
	MRS  NZCV, R1
	STP  (R0, R1), SPARE(RSP)
	NEXT
	MOVD R3, Clock_Now(R2)
	MOVD R3, R16
	BLE  done
	MOVD $1, R0 // CLOCK_MONOTONIC
	MOVD ZR, R1
	CALL_KERNEL(SYS_clock_gettime) // only to let time pass

done:
	LDP SPARE(RSP), (R0, R1)
	MSR R1, NZCV
	POP
	RET

// random stands in for RNDR. It leaves the next number of SplitMix64 in R16, and clears the flags, which means success.
TEXT random<>(SB), NOSPLIT|NOFRAME, $0
	PUSH
	DATA_PAGE(2)
	MOVD Clock_Random(R2), R16
	SET64(0x9e3779b97f4a7c15, R1)
	ADD  R1, R16
	MOVD R16, Clock_Random(R2)
	EOR  R16>>30, R16
	SET64(0xbf58476d1ce4e5b9, R1)
	MUL  R1, R16
	EOR  R16>>27, R16
	SET64(0x94d049bb133111eb, R1)
	MUL  R1, R16
	EOR  R16>>31, R16
	MSR  ZR, NZCV
	POP
	RET

// READ leaves the seconds of clock R9 in R4 and its nanoseconds in R3, or jumps to trap.
#define READ \
	NEXT;                       \
	BGT  trap;                  \
	MOVD R3, Clock_Now(R2);     \
	ADD  R9<<3, R2;             \
	MOVD Clock_Offsets(R2), R4; \
	ADD  R4, R3;                \
	SET32(1000000000, R5);      \
	UDIV R5, R3, R4;            \
	MSUB R5, R3, R4, R3

TEXT clockGettime<>(SB), NOSPLIT|NOFRAME, $0
	CMPW  $const_Clocks, R0
	BHS   trap
	MOVWU R0, R9
	READ
	STP   (R4, R3), (R1)
	MOVD  ZR, R0
	RET

trap:
	CALL_KERNEL(SYS_clock_gettime)
	RET

TEXT gettimeofday<>(SB), NOSPLIT|NOFRAME, $0
	CBZ  R0, trap
	CBZ  R1, read
	MOVD ZR, (R1) // the time zone is UTC

read:
	MOVD ZR, R9
	READ
	MOVD $1000, R5
	UDIV R5, R3
	STP  (R4, R3), (R0)
	MOVD ZR, R0
	RET

trap:
	CALL_KERNEL(SYS_gettimeofday)
	RET

// getrandom fails with ENOSYS, upon which callers make the system call.
TEXT getrandom<>(SB), NOSPLIT|NOFRAME, $0
	MOVD $-38, R0
	RET

#define STORE(function, field) \
	MOVD $function<>(SB), R1; \
	MOVD R1, field(R0)

// func locate(c *machineCode)
TEXT ·locate(SB), NOSPLIT, $0-8
	MOVD c+0(FP), R0
	STORE(launcher, machineCode_launcher)
	STORE(spawner, machineCode_spawner)
	STORE(probe, machineCode_probe)
	STORE(spin, machineCode_spin)
	STORE(mapClock, machineCode_mapClock)
	STORE(substitute, machineCode_substitute)
	STORE(park, machineCode_park)
	STORE(poll, machineCode_poll)
	STORE(interject, machineCode_interject)
	STORE(ticks, machineCode_ticks)
	STORE(random, machineCode_random)
	STORE(save, machineCode_save)
	STORE(agent, machineCode_agent)
	STORE(clockGettime, machineCode_clockGettime)
	STORE(gettimeofday, machineCode_gettimeofday)
	STORE(getrandom, machineCode_getrandom)
	RET
