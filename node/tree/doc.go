// Package tree is the replicated state: znodes and sessions, changed by transactions.
//
// Owns: Txn and its encoding, the znode tree with its Stats, the ACLs that its nodes share,
// the usage of quotas, the session table, the incremental digest, views that stay as they
// are while the tree changes, and the snapshot form of all of it.
//
// Does not own: validating requests (node/internal/prep makes transactions that cannot fail), who
// may do what (node/acl), or who watches.
//
// May import: wire, node/bugs, internal/lib/rng (for hashing), internal/lib/invariant.
//
// Start reading at: Tree.Apply, then View for how a snapshot is taken.
package tree
