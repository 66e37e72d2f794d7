//go:build linux && (amd64 || arm64)

package trap

import (
	"math"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/internal/image"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

const nobody = image.Nobody

type account struct{ uid, gid uint32 }

var realUser = account{uint32(syscall.Geteuid()), uint32(syscall.Getegid())}

// user returns who programs believe they are. It is never root, as which many servers refuse to run. Config.Root and a
// container override it. The real kernel never learns of either.
func (h *host) user() account {
	if h.rules.RealUserAndPaths && realUser.uid != 0 {
		return realUser
	}
	return account{nobody, nobody}
}

// ids are the real, effective and saved id of a user or a group.
type ids [3]uint32

// The positions in ids.
const realID, effectiveID, savedID = 0, 1, 2

// sameID is the argument that leaves an id as it is.
const sameID = ^uint32(0)

// identity is the user and the group of a thread; the C library repeats a change in all threads. It changes only on a host
// whose program starts as root, or has a container.
type identity struct {
	uids, gids      ids
	groups          []uint32 // the supplementary ones, sorted; threads share the slice, so it is only ever replaced
	noNewPrivileges bool
}

// hasUsers reports whether identities can change on the host.
func (h *host) hasUsers() bool { return h.guest.config.Root || h.container() != nil }

func (h *host) firstIdentity() identity {
	uid, gid := h.user().uid, h.user().gid
	if h.container() != nil {
		uid, gid = h.program.Account.UID, h.program.Account.GID
	} else if h.guest.config.Root {
		uid, gid = 0, 0
	}
	return identity{uids: ids{uid, uid, uid}, gids: ids{gid, gid, gid}}
}

func (i *identity) isRoot() bool { return i.uids[effectiveID] == 0 }

// afterExec drops the saved ids, so that the new program cannot become root again, unless its file says that it runs as root.
func (i *identity) afterExec(runsAsRoot bool) {
	if runsAsRoot && !i.noNewPrivileges {
		i.uids[effectiveID] = 0
	}
	i.uids[savedID], i.gids[savedID] = i.uids[effectiveID], i.gids[effectiveID]
}

// withOwner returns a file's status as the thread sees it. Owners are not stored: a file that is not root's belongs to the caller.
func (i *identity) withOwner(st syscall.Stat_t) syscall.Stat_t {
	if st.Uid == nobody {
		st.Uid, st.Gid = i.uids[effectiveID], i.gids[effectiveID]
	}
	return st
}

// idKind selects the ids that a call is about.
type idKind func(*identity) *ids

func ofUser(i *identity) *ids  { return &i.uids }
func ofGroup(i *identity) *ids { return &i.gids }

// oneID answers getuid and its like.
func oneID(kind idKind, position int) handler {
	return func(t *thread) result { return result(kind(&t.identity)[position]) }
}

// threeIDs answers getresuid and getresgid.
func threeIDs(kind idKind) handler {
	return func(t *thread) result {
		own := kind(&t.identity)
		return store(t, t.Args[0], own[realID]) + store(t, t.Args[1], own[effectiveID]) + store(t, t.Args[2], own[savedID])
	}
}

// setIDs makes the handler of a call that sets n ids: setuid, setreuid or setresuid, or that of groups. Only root's id
// is ever denied: a program that has given it up checks that it cannot get it back. Others need no privilege, because
// capabilities, with which a program may switch after it has left root, are not simulated.
func setIDs(kind idKind, n int) handler {
	return func(t *thread) result {
		who := &t.identity
		own, asked := kind(who), ids{sameID, sameID, sameID}
		for i := range n {
			asked[i] = uint32(t.Args[i])
		}
		if slices.Contains(asked[:], 0) && !who.isRoot() && !slices.Contains(own[:], 0) && !t.host.rules.NoPermissionChecks {
			return fail(syscall.EPERM)
		}
		if t.host.hasUsers() {
			own.set(asked, n, who.isRoot())
		}
		return 0
	}
}

// set applies the n arguments of a call by the rules of Linux.
func (own *ids) set(asked ids, n int, privileged bool) {
	movesSaved := n == 2 && (asked[realID] != sameID || asked[effectiveID] != sameID && asked[effectiveID] != own[realID])
	if id := asked[0]; n == 1 && privileged {
		asked = ids{id, id, id}
	} else if n == 1 {
		asked = ids{sameID, id, sameID}
	}
	for i, id := range asked {
		if id != sameID {
			own[i] = id
		}
	}
	if movesSaved {
		own[savedID] = own[effectiveID]
	}
}

func (t *thread) getgroups() result {
	room := t.int(0)
	if room != 0 && room < len(t.groups) {
		return fail(syscall.EINVAL)
	}
	if room > 0 {
		t.put(t.Args[1], child.Bytes(t.groups))
	}
	return result(len(t.groups))
}

// setgroups needs no privilege, for the reason that setIDs gives.
func (t *thread) setgroups() result {
	const maxGroups = 65536
	if t.int(0) < 0 || t.int(0) > maxGroups {
		return fail(syscall.EINVAL)
	}
	groups := make([]uint32, t.int(0))
	if !t.Read(t.Args[1], child.Bytes(groups)) {
		return fail(syscall.EFAULT)
	}
	if t.host.hasUsers() {
		slices.Sort(groups)
		t.groups = groups
	}
	return 0
}

// The versions of capget's interface. The first has one word for each set of capabilities, and the others two.
const capabilitiesV1, capabilitiesV2, capabilitiesV3 = 0x19980330, 0x20071026, 0x20080522

// capget is simulated because its header names a thread by its simulated id, and the real process's capabilities depend on who runs zoobreak.
func (t *thread) capget() result {
	header := load[struct {
		Version uint32
		ID      int32
	}](t, t.Args[0])
	known := slices.Contains([]uint32{capabilitiesV1, capabilitiesV2, capabilitiesV3}, header.Version)
	if !known {
		store(t, t.Args[0], uint32(capabilitiesV3)) // this is how a program asks for the version
	}
	of := t
	if header.ID != 0 {
		of = t.host.threadByID(int(header.ID))
	}
	switch {
	case t.Args[1] == 0:
		return 0
	case !known || header.ID < 0:
		return fail(syscall.EINVAL)
	case of == nil:
		return fail(syscall.ESRCH)
	}
	var words [2]struct{ Effective, Permitted, Inheritable uint32 }
	if of.identity.isRoot() {
		words[0].Effective, words[0].Permitted, words[1].Effective, words[1].Permitted = math.MaxUint32, math.MaxUint32, 0x1ff, 0x1ff
	}
	if header.Version == capabilitiesV1 {
		return store(t, t.Args[1], words[0])
	}
	return store(t, t.Args[1], words)
}
