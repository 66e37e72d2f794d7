package guarantees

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
			x.report(hashesRule, "hashes differ", "for the revisions up to %d, %s is %d, but %s is %d", s.to, other, other.out.Hash, c, c.out.Hash)
		}
	}
}
