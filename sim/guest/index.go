package guest

// Index is the number, from 1, of the client that this process is.
func (p *Process) Index() int { return p.spec.Index }
