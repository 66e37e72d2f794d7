package history

// DeclaredPermits is the fact that a program has declared that the lock named Path admits Guest.Permits holders at once.
const DeclaredPermits FactKind = "declared.permits"

// SharedHold is the Text of an Acquire that others of its kind may overlap, as the readers of a read-write lock do.
const SharedHold = "shared"

// Requested returns the position from which an Acquire may have been granted. That is its Call, unless its process holds
// several locks: their operations are recorded one after the other, although the requests may overlap.
func (op *Op) Requested() uint64 {
	if op.Detail != nil && op.Detail.Requested != 0 {
		return op.Detail.Requested
	}
	return op.Call
}

// Permits returns the greatest number of permits that was declared for each lock. A lock that is not listed has one.
func (l *Log) Permits() map[string]int {
	permits := map[string]int{}
	for i := range l.Facts {
		if f := &l.Facts[i]; f.Kind == DeclaredPermits && f.Guest != nil {
			permits[string(f.Path)] = max(permits[string(f.Path)], f.Guest.Permits)
		}
	}
	return permits
}
