package engine

import "cmp"

// ArchitectureOf returns Go's name for the architecture that a plan has recorded. Real processes run other code on each, so a
// plan of theirs has its digest on only one. Plans of amd64 name none, as in earlier releases, which would refuse the field.
func ArchitectureOf(recorded string) string { return cmp.Or(recorded, "amd64") }

// Foreign is the hunt.State of a plan that was saved on another architecture, and shows nothing on this one.
const Foreign = "foreign"
