package spelling

// Closest returns the first candidate with the least distance from a word, or "" if that distance is above the limit.
func Closest(word string, candidates []string, limit int) (near string) {
	for _, candidate := range candidates {
		if d := Distance(word, candidate); d <= limit {
			limit, near = d-1, candidate
		}
	}
	return near
}

// Distance counts the letters to add, remove, replace or swap, to make one word of the other.
func Distance(a, b string) int {
	d := make([][]int, len(a)+1)
	for i := range d {
		d[i] = make([]int, len(b)+1)
		for j := range d[i] {
			switch {
			case i == 0 || j == 0:
				d[i][j] = i + j
			case a[i-1] == b[j-1]:
				d[i][j] = d[i-1][j-1]
			case i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1]:
				d[i][j] = 1 + min(d[i-2][j-2], d[i-1][j], d[i][j-1])
			default:
				d[i][j] = 1 + min(d[i-1][j-1], d[i-1][j], d[i][j-1])
			}
		}
	}
	return d[len(a)][len(b)]
}
