// Package arch has all that package child needs to know of a processor: its registers, its instructions, how it calls the
// kernel, and where the kernel puts a program.
//
// Files without an architecture in their name are the interface. seam.go lists what each architecture supplies, in files that
// end in its name: the code that runs in programs (code), the patches that lead a thread there (lead), registers (registers),
// single steps (step, with decode), the interpreter of forecasts (forecast), and the little that runs in this process (self, transfer).
//
// Invariant: code reaches a program only in a file before that is mapped, or through /proc/PID/mem or ptrace. Each makes the
// kernel clean the instruction cache, which a store from this process would leave stale on arm64. The code for forecasts is
// exempt, because only amd64 has it.
//
// Owns: the layout of the clock page, and the protocols of its code.
//
// Does not own: processes (package child), the numbers and structures of system calls (sim/host/abi), or the rewriting of
// a program's own instructions (package rewrite).
//
// May import: sim/host/abi.
//
// Start reading at: seam.go, then page.go.
package arch
