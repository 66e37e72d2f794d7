package guarantees

// EmptyStoreHashes is the signature of different hashes of a revision at which no key exists, after a compaction.
const EmptyStoreHashes = hashesRule + ": " + hashesDiffer + ofEmptyStore

const (
	hashesDiffer = "hashes differ"
	ofEmptyStore = "; of an empty store after a compaction"
)

// checkHashes checks that members agree on the hash of the same span of revisions, and the checksums of snapshots.
func (x *run) checkHashes() {
	type span struct{ from, to int64 }
	first := map[span]*call{}
	for _, c := range x.calls {
		if c.out.Corrupt {
			x.report(hashesRule, "corrupt snapshot", "%s does not match its checksum", c)
		}
		if c.Name != Hash || !c.ok() {
			continue
		}
		s := span{c.out.Compacted, c.in.Revision}
		if other := first[s]; other == nil {
			first[s] = c
		} else if other.out.Hash != c.out.Hash {
			shape := hashesDiffer
			if state, known := x.states()[s.to]; known && s.from > 0 && len(state.get("")) == 0 {
				shape += ofEmptyStore
			}
			x.report(hashesRule, shape, "for the revisions up to %d, %s is %d, but %s is %d", s.to, other, other.out.Hash, c, c.out.Hash)
		}
	}
}
