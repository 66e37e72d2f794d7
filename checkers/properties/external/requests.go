package external

import (
	"fmt"
	"strconv"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/wordline"
)

// treeReader answers the requests of one call. Each makes only the reads that the same call in Go would make.
type treeReader struct {
	tree   *properties.Tree
	before map[string]properties.Znode // by path: what Changes has yielded
	listed []properties.Znode          // all that the call has got in lists; peek and read name them by their places here
}

// answer returns the line that answers a request. The error says that the request breaks the protocol.
func (r *treeReader) answer(request []string) (line []string, err error) {
	defer func() {
		switch v := recover().(type) {
		case nil:
		case string: // the tree's complaint about a path or a pattern, which belongs in the user's function
			line, err = []string{"!", v}, nil
		default:
			panic(v)
		}
	}()
	words, known := r.read(request[0], request[1:])
	if !known {
		return nil, fmt.Errorf("sends %.60q, which is no request,", wordline.Join(request...))
	}
	return append([]string{"="}, words...), nil
}

func (r *treeReader) read(verb string, arguments []string) (words []string, known bool) {
	switch {
	case verb == "author":
		return r.process(r.tree.Author()), true
	case len(arguments) == 0:
		return nil, false
	case verb == "children":
		return r.list(r.tree.Children(arguments[0])), true
	case verb == "glob":
		return r.list(r.tree.Glob(arguments[0])), true
	case verb == "changes":
		return r.changes(arguments[0]), true
	case verb == "peek" && len(arguments) > 1:
		return r.peek(arguments[0], arguments[1])
	case verb == "read":
		return nil, r.noteReads(arguments)
	case len(arguments) == 1 || verb != "node" && verb != "stat":
		return nil, false
	}
	n, known := r.node(arguments[0], arguments[1])
	if verb == "stat" {
		return stat(n), known
	}
	return append([]string{strconv.FormatBool(n.Exists()), n.Data()}, r.process(n.Owner())...), known
}

func (r *treeReader) changes(pattern string) (changed []string) {
	if r.before == nil {
		r.before = map[string]properties.Znode{}
	}
	for before, after := range r.tree.Changes(pattern) {
		r.before[before.Path()] = before
		changed, r.listed = append(changed, before.Path()), append(r.listed, after)
	}
	return changed
}

func (r *treeReader) node(when, path string) (n properties.Znode, known bool) {
	if when == "now" {
		return r.tree.Get(path), true
	}
	n, known = r.before[path]
	return n, known && when == "before"
}

func (r *treeReader) process(number int) []string {
	role, instance := r.tree.Process(number)
	return []string{strconv.Itoa(number), role, strconv.Itoa(instance)}
}

// maxPeeked bounds the bytes that are sent although the property may never read them.
const maxPeeked = 1 << 20

// peek returns the contents of listed nodes, or of the first of them. A request for each would be most of the cost of a long run.
func (r *treeReader) peek(from, count string) (words []string, known bool) {
	first, errFirst := strconv.Atoi(from)
	n, errCount := strconv.Atoi(count)
	if errFirst != nil || errCount != nil || first < 0 || n < 0 || n > len(r.listed)-first {
		return nil, false
	}
	const wordsOfNode, bytesOfNode = 5, 16
	words, room := make([]string, 0, n*wordsOfNode), maxPeeked
	previous, ofOwner := 0, r.process(0) // most lists have one owner, or none
	for _, node := range r.listed[first:][:n] {
		exists, data, owner := properties.Peek(node)
		room -= bytesOfNode + len(data)
		if room < 0 {
			break
		}
		if owner != previous {
			previous, ofOwner = owner, r.process(owner)
		}
		words = append(append(words, strconv.FormatBool(exists), data), ofOwner...)
	}
	return words, true
}

// noteReads takes the nodes that the property has read of those, so that its calls and its report are as without peek.
func (r *treeReader) noteReads(numbers []string) (known bool) {
	for _, number := range numbers {
		i, err := strconv.Atoi(number)
		if err != nil || i < 0 || i >= len(r.listed) {
			return false
		}
		r.listed[i].Exists() // which counts as a read of its content
	}
	return true
}

func (r *treeReader) list(nodes []properties.Znode) (all []string) {
	r.listed, all = append(r.listed, nodes...), make([]string, 0, len(nodes))
	for _, n := range nodes {
		all = append(all, n.Path())
	}
	return all
}

func stat(n properties.Znode) (words []string) {
	s := n.Stat()
	for _, field := range []int64{
		int64(s.Czxid), int64(s.Mzxid), s.Ctime, s.Mtime, int64(s.Version), int64(s.Cversion), int64(s.Aversion),
		int64(s.EphemeralOwner), int64(s.DataLength), int64(s.NumChildren), int64(s.Pzxid),
	} {
		words = append(words, strconv.FormatInt(field, 10))
	}
	return words
}
