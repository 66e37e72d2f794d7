package fs

// The flags of open, as on linux/amd64.
const (
	ReadOnly  = 0x0
	WriteOnly = 0x1
	ReadWrite = 0x2
	Create    = 0x40
	Exclusive = 0x80
	Truncate  = 0x200
	Append    = 0x400
	NonBlock  = 0x800
	DataSync  = 0x1000 // O_SYNC has this bit too
	Direct    = 0x4000
	Directory = 0x10000
	NoFollow  = 0x20000
	FullSync  = 0x100000 // O_SYNC is this and DataSync
	PathOnly  = 0x200000
	TempFile  = 0x400000 // O_TMPFILE is this and Directory

	accessMode  = 0x3
	noCtty      = 0x100
	closeOnExec = 0x80000
)

// The AT_ flags of calls that take a path.
const (
	AtNoFollow  = 0x100
	AtRemoveDir = 0x200
	AtFollow    = 0x400
	AtEmptyPath = 0x1000
)

// The flags of Rename.
const (
	NoReplace = 1
	Exchange  = 2
)

// The modes of Allocate.
const (
	KeepSize  = 0x01
	PunchHole = 0x02
	ZeroRange = 0x10
)

// The origins of Seek beside those of package io.
const (
	SeekData = 3
	SeekHole = 4
)

// The operations of Flock.
const (
	FlockShared    = 1
	FlockExclusive = 2
	FlockNoWait    = 4 // ignored: Flock never waits
	FlockUnlock    = 8
)

// The types of file in Stat.Mode.
const (
	TypeMask      = 0o170000
	TypeDirectory = 0o040000
	TypeRegular   = 0o100000
	TypeSymlink   = 0o120000
	TypeSocket    = 0o140000
	TypeFIFO      = 0o010000
)
