// Package rewrite finds the instructions of an ELF file whose results come from the processor and differ from run to run, and
// makes the code that replaces them. On amd64 those are rdtsc, rdtscp, rdrand and rdseed. On arm64 they are the reads of the
// virtual counter, of its frequency, and of RNDR. Each architecture has its own files, and plan.go is shared.
//
// The kernel can make only some of them fault, only on some processors, and only with a signal that the program may block or
// handle itself. So each is overwritten, in the memory of the process, with a jump to a trampoline. That calls a function in
// its place, runs the instructions that the jump has displaced, and jumps back.
//
// On amd64, bytes are taken for an instruction only if the function that has them decodes from its beginning to its end. The
// bounds of functions come from .eh_frame, which stripped files have too.
//
// The same trampolines count how often a Go program polls, so that a loop which waits without a system call can be preempted.
// They also lead from the system calls of Go and of the C library to the interpreter of forecasts, on amd64.
//
// Owns: decoding instructions as far as their length and their relative operands, and the layout of trampolines.
//
// Does not own: processes, or what the called functions return (package arch).
//
// May import: sim/host/abi, sim/host/trap/internal/child/internal/symbols.
//
// Start reading at: Find, then Plan.Code.
package rewrite
