package models

// Rule is a guarantee, and a model that checks it.
type Rule struct{ ID, Quote, Model string }

// Rules returns the rules that only these models check. The register and mutex models also report
// LIN-register and ME-belief, which belong to package checkers.
func Rules() []Rule {
	of := func(r rule, model string) Rule { return Rule{r.id, r.quote, model} }
	return []Rule{
		of(linMultiRegister, "multi-register"), of(linKV, "kv"), of(linMutex, "mutex"), of(counterBounds, "counter"),
		of(setLost, "set"), of(setUnexpected, "set"), of(linFIFO, "fifo-queue"),
		of(queueUnexpected, "queue"), of(queueDuplicate, "queue"), of(queueLost, "total-queue"),
	}
}
