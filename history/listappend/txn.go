package listappend

// Status is what the client knows about a transaction's end.
type Status uint8

// The statuses.
const (
	Unknown Status = iota // it may commit at any time after its start, or never
	Committed
	Aborted
)

// Step appends Value to the list at Key, or reads that list.
type Step struct {
	Append     bool
	Key, Value int
	List       []int // what was read; ignored unless the transaction is Committed
}

// Txn is a transaction. If it is Committed, it precedes in real time those whose Start is greater than its End.
type Txn struct {
	Status     Status
	Start, End uint64
	Steps      []Step
}
