package services

// position is the data of /offset: the next entry to index.
type position struct{ Segment, Entry int }

type indexer struct{ *instance }

// round indexes the new entries of one segment, and trims that segment if it is sealed.
func (x indexer) round() error {
	offset, err := x.get("/offset")
	if err != nil {
		return err
	}
	at, version := decode[position](offset.data), offset.Version
	state, entries, err := x.look(segmentPath(at.Segment))
	if err != nil {
		return err
	}
	for ; at.Entry < len(entries); at.Entry, version = at.Entry+1, version+1 {
		entry, err := x.get(entryPath(at.Segment, at.Entry))
		if err != nil {
			return err
		}
		next := position{at.Segment, at.Entry + 1}
		if err := x.commit(create(indexPath(at.Segment, at.Entry), entry.data), set("/offset", encode(next), version)); err != nil {
			return err
		}
	}
	if !state.Sealed {
		return nil
	}
	return x.trim(at.Segment, version)
}

// look reads the state first, so that the list of a sealed segment is complete.
func (x indexer) look(path string) (segment, []string, error) {
	found, err := x.watch(path)
	if err != nil || !found.exists {
		return segment{}, nil, err
	}
	entries, err := x.children(path)
	if err == nil && x.makes(listsBeforeState) {
		found, err = x.get(path)
	}
	return decode[segment](found.data), entries, err
}

func (x indexer) trim(number int, offsetVersion int32) error {
	path := segmentPath(number)
	entries, err := x.children(path)
	if err != nil {
		return err
	}
	operations := []operation{set("/offset", encode(position{Segment: number + 1}), offsetVersion)}
	for _, entry := range entries {
		operations = append(operations, remove(path+"/"+entry))
	}
	return x.commit(append(operations, remove(path))...)
}
