package trap_test

const (
	counterInstruction = "mrs cntvct_el0"
	shownMachine       = "simd 1 hidden 0 0 signed 400000 user 65534 stack 12288 capabilities 1 -1"
)

var countingLoops = []string{"spin_and_count", "spin_and_count_plainly"}
