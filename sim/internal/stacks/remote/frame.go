package remote

import "github.com/zoobreak/zoobreak/history"

// MaxFrames bounds a stack. The outermost frames of a deeper one are left out.
const MaxFrames = 512

// Frame is a call in the stack of a stopped thread.
type Frame struct {
	history.Site
	// Variables is the address of the first of so many slots, which begin with the arguments. It is 0 in compiled code.
	Variables uint64
	Slots     int
	Class     uint64 // that declares the method, in Java
}

// Thread identifies a thread of a process.
type Thread struct {
	ID int // that the program knows
	// ExitWord is the address that the kernel clears when the thread exits. In glibc it lies inside the thread's pthread_t.
	ExitWord uint64
}
