package trap_test

const (
	counterInstruction = "rdtsc"
	shownMachine       = "core 0 apic 0 sse2 1 user 65534 stack 4096 capabilities 1 -1"
)

var countingLoops = []string{"spin_and_count"}
