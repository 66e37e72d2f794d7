package arch

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const counterAt = 0x1000

// counting has a counter at the address in R1, a copy of it in R2, the address before it in R3, and 1 in R4.
func counting() *Stepper {
	s := &Stepper{own: stepperData{counters: []uint64{counterAt}}}
	s.Now.Regs[1], s.Now.Regs[3], s.Now.Regs[4], s.Now.Sp = counterAt, counterAt-8, 1, 0x9000
	s.own.copies[2] = counterAt
	return s
}

func TestOnlyLoadingIncreasingAndStoringACounterIsHarmless(t *testing.T) {
	const misuses, ignores, copiesToR5 = "misuses", "ignores", "copies to R5"
	for _, c := range []struct {
		text string
		in   instruction
		want string
	}{
		{"ldr x5, [x1]", 0xf9400025, copiesToR5},
		{"ldr x5, [x3, #8]", 0xf9400465, copiesToR5},
		{"ldr x5, [x3, #8]!", 0xf8408c65, copiesToR5},
		{"ldr x5, [x1], #8", 0xf8408425, copiesToR5},
		{"ldr x5, [x3, x4, lsl #3]", 0xf8647865, copiesToR5},
		{"ldr x5, [x3, w4, sxtw #3]", 0xf864d865, copiesToR5},
		{"ldaxr x5, [x1]", 0xc85ffc25, copiesToR5},
		{"ldar x5, [x1]", 0xc8dffc25, copiesToR5},
		{"ldapr x5, [x1]", 0xf8bfc025, copiesToR5},
		{"ldapur x5, [x3, #8]", 0xd9408065, copiesToR5},
		{"ldaddal x4, x5, [x1]", 0xf8e40025, copiesToR5},
		{"add x5, x2, #1", 0x91000445, copiesToR5},
		{"add x5, x4, x2", 0x8b020085, copiesToR5},
		{"mov x5, x2", 0xaa0203e5, copiesToR5},
		{"stadd x4, [x1]", 0xf824003f, ignores},
		{"str x2, [x1]", 0xf9000022, ignores},
		{"stlr x2, [x1]", 0xc89ffc22, ignores},
		{"stlxr w5, x2, [x1]", 0xc805fc22, ignores},
		{"ldr x2, [x3]", 0xf9400062, ignores},
		{"ldr x5, [x1, #8]", 0xf9400425, ignores},
		{"ldp x2, x5, [sp, #16]", 0xa94117e2, ignores},
		{"ldr q2, [sp]", 0x3dc003e2, ignores},
		{"str q2, [sp]", 0x3d8003e2, ignores},
		{"mov w2, #2", 0x52800042, ignores},
		{"adrp x2, #8192", 0xd0000002, ignores},
		{"b #8", 0x14000002, ignores},
		{"b.ne #8", 0x54000041, ignores},
		{"ret", 0xd65f03c0, ignores},
		{"yield", 0xd503203f, ignores},
		{"mrs x2, tpidr_el0", 0xd53bd042, ignores},
		{"cmp x4, #2", 0xf100089f, ignores},
		{"casal w4, w6, [x3]", 0x88e4fc66, ignores},
		{"cmp x2, x4", 0xeb04005f, misuses},
		{"cmp x4, x2", 0xeb02009f, misuses},
		{"adds x5, x2, #1", 0xb1000445, misuses},
		{"add w5, w2, #1", 0x11000445, misuses},
		{"add x5, x2, x2", 0x8b020045, misuses},
		{"add x5, x4, x2, lsr #8", 0x8b422085, misuses},
		{"add sp, x2, #1", 0x9100045f, misuses},
		{"and x5, x2, #255", 0x92401c45, misuses},
		{"cbz x2, #8", 0xb4000042, misuses},
		{"tbz x2, #20, #8", 0x36a00042, misuses},
		{"movk x2, #1", 0xf2800022, misuses},
		{"bfi x2, x4, #1, #1", 0xb37f0082, misuses},
		{"madd x5, x4, x4, x2", 0x9b040885, misuses},
		{"csel x5, x4, x2, eq", 0x9a820085, misuses},
		{"extr x5, x4, x2, #3", 0x93c20c85, misuses},
		{"fmov d0, x2", 0x9e670040, misuses},
		{"br x2", 0xd61f0040, misuses},
		{"msr tpidr_el0, x2", 0xd51bd042, misuses},
		{"ldr x5, [x2]", 0xf9400045, misuses},
		{"ldr x5, [x3, x2]", 0xf8626865, misuses},
		{"ldr w5, [x1, #4]", 0xb9400425, misuses},
		{"ldrb w5, [x1, #7]", 0x39401c25, misuses},
		{"ldur x5, [x3, #4]", 0xf8404065, misuses},
		{"ldp x5, x6, [x3]", 0xa9401865, misuses},
		{"ldr d0, [x1]", 0xfd400020, misuses},
		{"ldr q0, [x3]", 0x3dc00060, misuses},
		{"ld1 {v0.2d}, [x3]", 0x4c407c60, misuses},
		{"str x4, [x1]", 0xf9000024, misuses},
		{"str x2, [sp]", 0xf90003e2, misuses},
		{"stp x4, x2, [sp]", 0xa9000be4, misuses},
		{"stxr w5, x2, [x3]", 0xc8057c62, misuses},
		{"swp x4, x5, [x1]", 0xf8248025, misuses},
		{"ldadd x2, x5, [x1]", 0xf8220025, misuses},
		{"casal x4, x5, [x1]", 0xc8e4fc25, misuses},
		{"casal x2, x5, [x3]", 0xc8e2fc65, misuses},
		{"ld1d {z0.d}, p0/z, [x3]", 0xa5e0a060, misuses},
	} {
		got := ignores
		switch target, counter, harmless := counting().follow(c.in); {
		case !harmless:
			got = misuses
		case target == 5 && counter == counterAt:
			got = copiesToR5
		case target != zeroRegister:
			got = "copies elsewhere"
		}
		assert.Equal(t, c.want, got, c.text)
	}
}

func TestWhichAccessesAreExclusive(t *testing.T) {
	for _, c := range []struct {
		text      string
		in        instruction
		exclusive bool
	}{
		{"ldaxr w0, [x1]", 0x885ffc20, true},
		{"stlxrb w2, w0, [x1]", 0x0802fc20, true},
		{"stxp w2, w0, w3, [x1]", 0x88220c20, true},
		{"ldaxp x0, x3, [x1]", 0xc87f8c20, true},
		{"stlr x0, [x1]", 0xc89ffc20, false},
		{"cas x0, x2, [x1]", 0xc8a07c22, false},
		{"casp x0, x1, x2, x3, [x4]", 0x48207c82, false},
		{"str x0, [x1]", 0xf9000020, false},
	} {
		assert.Equal(t, c.exclusive, c.in.isExclusive(), c.text)
	}
}

func TestAStateHasNeitherCopiesNorTheKernelsFlags(t *testing.T) {
	const zero, speculativeStoreBypass = 1 << 30, 1 << 12
	a, b := counting(), counting()
	a.Now.Pstate, b.Now.Pstate, b.Now.Regs[2] = zero, zero|speculativeStoreBypass, 77
	assert.Equal(t, a.State(), b.State())
	b.Now.Pstate = 0
	assert.NotEqual(t, a.State(), b.State())
}
