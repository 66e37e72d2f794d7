package arch

// Interpreter returns the code for ForecastCode. There is none, because no call site is rewritten on this architecture.
func Interpreter() []byte { return nil }
