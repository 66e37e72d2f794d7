package overlay

// memoryEdits make a run cheaper and change nothing that it can observe. The collector is off during a run, so
// most of what it allocates is fresh memory, and the runtime never learns how large stacks get.
var memoryEdits = []edit{
	// Huge pages, unless GODEBUG has disablethp=1.
	once("runtime/mem_linux.go", "\tif debug.disablethp != 0 {\n\t\tsysNoHugePageOS(v, n)\n\t}\n", "\tif debug.disablethp != 0 {\n\t\tsysNoHugePageOS(v, n)\n\t} else {\n\t\tsysHugePageOS(v, n)\n\t}\n"),

	// Stacks start at 8 KiB or more.
	once("runtime/stack.go", "var startingStackSize uint32 = fixedStack\n", "var startingStackSize uint32 = max(fixedStack, 8192)\n"),
	once("runtime/stack.go", "\tstartingStackSize = uint32(round2(int32(avg)))\n", "\tstartingStackSize = uint32(round2(int32(max(avg, 8192))))\n"),
	once("runtime/proc.go", "\t\tnewg = malg(stackMin)\n", "\t\tnewg = malg(int32(startingStackSize) - stackSystem)\n"),

	// A goroutine inherits the grown stack of one that has ended, up to 64 KiB. Servers start one for each request.
	once("runtime/proc.go", "\tif stksize != uintptr(startingStackSize) {\n", "\tif stksize < uintptr(startingStackSize) || stksize > 64<<10 {\n"),
	once("runtime/proc.go", "gp.stack.hi-gp.stack.lo != uintptr(startingStackSize) {\n", "gp.stack.hi-gp.stack.lo < uintptr(startingStackSize) {\n"),
}
