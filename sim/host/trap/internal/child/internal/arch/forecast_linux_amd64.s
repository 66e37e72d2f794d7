#include "go_asm.h"
#include "textflag.h"

// forecast stands before the system call instruction whose address is in R11. It goes on after that instruction if an answer
// matches, and otherwise at it. Like that instruction it changes only AX, CX and R11, but the flags too.
//
// BX is the forecast, R8 the answer, R9 the note, R10 the end of the log, R11 the operand, and DX the result.
TEXT forecast<>(SB), NOSPLIT|NOFRAME, $0
	MOVQ $const_ForecastData, CX
	CMPL Forecast_Calls(CX), $0
	JLE  trap
	CMPB Forecast_Inside(CX), $0                // in the handler of a fault
	JNE  trap
	CMPL Forecast_Logged(CX), $const_logLimit
	JLS  enter

trap:
	JMP R11

enter:
	MOVB  $1, Forecast_Inside(CX)
	MOVQ  BX, Forecast_bx(CX)
	MOVQ  R11, Forecast_site(CX)
	MOVQ  CX, BX
	MOVL  Forecast_Noted(BX), CX
	IMULQ $Note__size, CX
	LEAQ  Forecast_Notes(BX)(CX*1), CX
	MOVL  AX, Call_Number(CX)
	MOVQ  DI, (Call_Args+0)(CX)
	MOVQ  SI, (Call_Args+8)(CX)
	MOVQ  DX, (Call_Args+16)(CX)
	MOVQ  R10, (Call_Args+24)(CX)
	MOVQ  R8, (Call_Args+32)(CX)
	MOVQ  R9, (Call_Args+40)(CX)
	MOVQ  CX, R9
	MOVL  $-1, Note_Answer(R9)
	LEAQ  (Forecast_Answers-Answer__size)(BX), R8

next:
	ADDQ $Answer__size, R8
	INCL Note_Answer(R9)
	MOVL Answer_Number(R8), AX
	CMPL AX, $const_endOfTable
	JEQ  decline
	CMPL AX, Call_Number(R9)
	JNE  next
	CMPW Answer_Uses(R8), $0
	JEQ  next
	MOVQ Forecast_State(BX), AX
	ANDQ Answer_Mask(R8), AX
	CMPQ AX, Answer_Want(R8)
	JNE  next

	MOVBLZX Answer_Checked(R8), DX

argument:
	BSFL DX, CX
	JEQ  matched
	BTRL CX, DX
	MOVQ Call_Args(R9)(CX*8), AX
	CMPQ AX, Answer_Args(R8)(CX*8)
	JEQ  argument
	JMP  next

matched:
	MOVBLZX Answer_Switches(R8), AX
	CMPL    AX, Forecast_Switches(BX)
	JGT     decline
	MOVL    Forecast_Logged(BX), R10
	MOVQ    Answer_Result(R8), DX
	LEAQ    Answer_Operands(R8), R11

operand:
	CMPB    Operand_Kind(R11), $0
	JEQ     take
	MOVWLZX Operand_Size(R11), AX
	CMPB    Answer_IsStream(R8), $0
	JEQ     access
	MOVQ    (Call_Args+16)(R9), DX
	CMPQ    DX, AX
	JLS     sized
	CMPB    Operand_Kind(R11), $const_Put
	JNE     next
	MOVL    AX, DX

sized:
	MOVL  DX, AX
	TESTL AX, AX
	JEQ   next

access:
	MOVBLZX Operand_Arg(R11), DI
	MOVQ    Call_Args(R9)(DI*8), DI
	MOVL    Operand_offset(R11), SI
	LEAQ    Forecast_data(BX)(SI*1), SI
	MOVL    AX, CX
	CMPB    Operand_Kind(R11), $const_Keep
	JEQ     log
	JHI     store
	REP; CMPSB
	JEQ     log
	JMP     next

store:
	REP; MOVSB

log:
	MOVBLZX Operand_Arg(R11), SI
	MOVQ    Call_Args(R9)(SI*8), SI
	LEAQ    Forecast_Log(BX)(R10*1), DI
	MOVL    AX, CX
	REP; MOVSB
	ADDL    AX, R10
	ADDQ    $Operand__size, R11
	JMP     operand

take:
	MOVQ Answer_Clear(R8), AX
	CMPB Answer_IsStream(R8), $0
	JEQ  note
	ADDL DX, (Answer_Operands+Operand_offset)(R8)
	SUBW DX, (Answer_Operands+Operand_Size)(R8)
	JEQ  note
	XORL AX, AX

note:
	NOTQ    AX
	ANDQ    Forecast_State(BX), AX
	ORQ     Answer_Set(R8), AX
	MOVQ    AX, Forecast_State(BX)
	MOVBLZX Answer_Switches(R8), AX
	SUBL    AX, Forecast_Switches(BX)
	DECW    Answer_Uses(R8)
	DECL    Forecast_Calls(BX)
	INCL    Forecast_Noted(BX)
	MOVL    R10, Forecast_Logged(BX)
	MOVQ    $const_ClockData, CX
	MOVQ    $0, Clock_polls(CX)          // as after a trap
	MOVQ    Clock_Now(CX), AX
	MOVQ    AX, Note_Now(R9)
	MOVQ    DX, Note_Result(R9)
	MOVQ    DX, AX
	ADDQ    $const_callSize, Forecast_site(BX)
	JMP     leave

decline:
	MOVLQSX Call_Number(R9), AX

leave:
	MOVQ (Call_Args+0)(R9), DI
	MOVQ (Call_Args+8)(R9), SI
	MOVQ (Call_Args+16)(R9), DX
	MOVQ (Call_Args+24)(R9), R10
	MOVQ (Call_Args+32)(R9), R8
	MOVQ (Call_Args+40)(R9), R9
	MOVB $0, Forecast_Inside(BX)
	MOVQ Forecast_site(BX), CX
	MOVQ Forecast_bx(BX), BX
	JMP  CX

// func interpreter() *[interpreterSize]byte
TEXT ·interpreter(SB), NOSPLIT, $0-8
	LEAQ forecast<>(SB), AX
	MOVQ AX, ret+0(FP)
	RET
