package fifo

// Queue is a queue. The zero value is an empty one. A slice that is appended to at one end and
// cut at the other does the same, and takes new memory again and again: what was cut off in
// front is not used any more.
//
// It has functions in place of methods. Each package that can reach a Queue through a field would compile its methods again.
type Queue[T any] struct {
	items []T
	head  int // of items: those before it are gone
}

// Len returns how many there are.
func Len[T any](q *Queue[T]) int { return len(q.items) - q.head }

// Push adds one at the end.
func Push[T any](q *Queue[T], x T) {
	if q.head > 0 && len(q.items) == cap(q.items) && q.head >= len(q.items)/2 {
		moveUp(q) // rather than grow
	}
	q.items = append(q.items, x)
}

// First returns the first, which there must be. It is valid until the next Push or Pop.
func First[T any](q *Queue[T]) *T { return &q.items[q.head] }

// Pop takes the first out, which there must be.
func Pop[T any](q *Queue[T]) (x T) {
	var none T
	x, q.items[q.head] = q.items[q.head], none
	if q.head++; q.head == len(q.items) {
		q.items, q.head = q.items[:0], 0
	}
	return x
}

func moveUp[T any](q *Queue[T]) {
	n := copy(q.items, q.items[q.head:])
	clear(q.items[n:])
	q.items, q.head = q.items[:n], 0
}
