package sorting

import "slices"

// Nearly is a stable sort for a list that is almost in order. It moves each element past the few in front of it, and sorts the
// rest as usual if that takes many moves.
func Nearly[T any](list []T, compare func(a, b *T) int) {
	const movesEach = 16
	for i, moves := 1, 0; i < len(list); i++ {
		at := i
		for at > 0 && compare(&list[i], &list[at-1]) < 0 {
			at--
		}
		if at == i {
			continue
		}
		if moves += i - at; moves > movesEach*len(list) {
			slices.SortStableFunc(list, func(a, b T) int { return compare(&a, &b) })
			return
		}
		moved := list[i]
		copy(list[at+1:], list[at:i])
		list[at] = moved
	}
}
