//go:build !race

package slowtest

const detectsRaces = false
