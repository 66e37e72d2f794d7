package recorded

import (
	"fmt"
	"hash/fnv"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Aliases lets a signature in which a secret is masked match what it would match without the mask, or with another mask.
// It has a checksum of each pattern that selects one of those forms, and so not the secret.
type Aliases string

// finer is outcome.Finer; that package imports this one.
const finer = "; "

// With adds the patterns of some signatures.
func (a Aliases) With(signatures ...string) Aliases {
	sums := strings.Fields(string(a))
	for _, signature := range signatures {
		parts := strings.Split(signature, finer)
		sums = append(sums, checksum(parts[0]))
		for i := 1; i < len(parts); i++ {
			sums = append(sums, checksum(strings.Join(parts[:i+1], finer)), checksum(finer+parts[i]))
		}
	}
	sorting.Values(sums)
	return Aliases(strings.Join(slices.Compact(sums), " "))
}

// InFamily reports whether one of the signatures is the same as another, or finer.
func (a Aliases) InFamily(family string) bool {
	return a != "" && strings.Contains(string(a), checksum(family))
}

// Match is outcome.Matches for the signatures.
func (a Aliases) Match(pattern, rule string) bool {
	if a == "" {
		return false
	}
	part, sameRule := strings.CutPrefix(pattern, rule+": ")
	return sameRule && (a.InFamily(pattern) || a.InFamily(finer+part)) || IsPropertyRule(rule) && a.InFamily(rule+": "+pattern)
}

var masked = regexp.MustCompile(`\*{6,}`)

// checksum ignores the length of a masked secret, so a signature outlasts a change of the password. It has 24 bits: enough to
// tell a test's patterns apart, and too few to single out a strong password.
func checksum(pattern string) string {
	h := fnv.New32a()
	h.Write([]byte(masked.ReplaceAllLiteralString(pattern, "******")))
	return fmt.Sprintf("%06x", h.Sum32()>>8)
}
