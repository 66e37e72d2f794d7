// Package witness judges the calls of clients by the zxids that came with their answers.
//
// A zxid says where in the order of all changes an answer belongs. So no order is searched for:
// the answers are sorted by it, and each is compared with what one sequential service would have
// said there, in O(n log n). An order in which everything fits is a witness: it proves ordered
// sequential consistency (writes are linearizable, reads come from a prefix of them, and nobody
// sees time go back), also of a service that lies about its zxids. One in which something does not
// fit breaks what ZooKeeper documents of them.
//
// Owns: the rules of calls, sessions, nodes and watches (rules.go), and a tree that knows what it
// does not know (tree.go, doubt.go): a write of unknown outcome may show later, once. Where the tree has
// guessed at such writes, a search has the last word (appeal.go).
//
// Does not own: packets (checkers.Replies compares each with checkers/model, to the byte, and knows
// all watches), the replicas (checkers.Agreement, checkers.Durability), how old a read may be, or the
// evidence.
//
// The evidence is of client/record. Where the servers' facts are in it they say what became of each
// write, and which nodes are ephemeral. Without them the clients' word is all there is: then a node may
// have gone with a session that says no more, or as an empty container, and nodes with a time to live
// must not be used. Of evidence without details (history.Detail), which is older, less is judged: no
// Stats but their versions, no numbers, no watches.
//
// May import: checkers, history, clock, history/outcome, history/requests, wire.
//
// Start reading at: New.
package witness
