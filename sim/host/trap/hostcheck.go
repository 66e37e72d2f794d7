package trap

// HostCheck is the result of trying, on this machine, one of the mechanisms by which programs run. CheckHost returns them.
type HostCheck struct {
	Name   string
	Detail string // what was done, if it has succeeded
	Err    error
}
