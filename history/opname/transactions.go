package opname

// Txn is the operation of the transactions workload. Args is its steps, and Result has a list for each read among them.
const Txn = "txn"

// FinalTxn is a Txn that reads some of the keys after the faults.
const FinalTxn = "final txn"

// Isolation is the checker of transactions.
const Isolation = "isolation"

// Overlapping is the threat under which that checker counts the committed transactions that were concurrent with another.
const Overlapping = "overlapping transactions"

// Allowed returns the threat under which it counts a run that has an anomaly which its level allows.
func Allowed(anomaly string) string { return "allowed anomaly " + anomaly }
