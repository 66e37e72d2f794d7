package arch

// interpreterSize is at least the size of the function in the assembly file.
const interpreterSize = 1024

func interpreter() *[interpreterSize]byte

// Interpreter returns the code for ForecastCode.
func Interpreter() []byte { return interpreter()[:] }
