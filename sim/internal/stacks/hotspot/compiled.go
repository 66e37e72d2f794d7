package hotspot

import (
	"strings"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// blobAt returns the CodeBlob that has an address, or 0.
func (v *VM) blobAt(pc uint64) uint64 {
	const freeSegment = 0xff
	for _, heap := range v.codeHeaps() {
		space, shift := heap+v.at("CodeHeap._memory"), v.u32(heap, "CodeHeap._log2_segment_size")
		low := v.pointer(space, "VirtualSpace._low")
		if pc < low || pc >= v.pointer(space, "VirtualSpace._high") {
			continue
		}
		// Each segment has a distance towards the first one of its block.
		distances, segment := v.pointer(heap+v.at("CodeHeap._segmap"), "VirtualSpace._low"), (pc-low)>>shift
		for back := v.U8(distances + segment); back != 0; back = v.U8(distances + segment) {
			if back == freeSegment {
				return 0
			}
			segment -= back
		}
		return low + segment<<shift + v.at("HeapBlock")
	}
	return 0
}

func (v *VM) codeHeaps() (all []uint64) {
	if v.version() == 8 {
		return []uint64{v.pointer(static, "CodeCache._heap")}
	}
	array := v.pointer(static, "CodeCache._heaps")
	for i := range v.u32(array, "GrowableArrayBase._len", "GenericGrowableArray._len") {
		all = append(all, v.U64(v.pointer(array, "GrowableArray<int>._data")+8*i))
	}
	return all
}

// debugInfo has the addresses of the parts of a compiled method.
type debugInfo struct {
	code             uint64
	places, end      uint64 // the PcDescs
	scopes, metadata uint64
}

func (v *VM) debugInfo(blob uint64) (d debugInfo) {
	from := func(base uint64, offset string) uint64 { return base + v.u32(blob, offset) }
	if v.has("CodeBlob._code_begin") { // 9 to 22
		d.code = v.pointer(blob, "CodeBlob._code_begin")
	} else {
		d.code = from(blob, "CodeBlob._code_offset")
	}
	if v.has("nmethod._immutable_data") { // from 23 on
		data := v.pointer(blob, "nmethod._immutable_data")
		d.places, d.scopes = from(data, "nmethod._scopes_pcs_offset"), from(data, "nmethod._scopes_data_offset")
		d.end = d.scopes
		if v.has("CodeBlob._mutable_data") {
			d.metadata = from(v.pointer(blob, "CodeBlob._mutable_data"), "CodeBlob._relocation_size")
		} else {
			d.metadata = from(blob, "CodeBlob._data_offset") + v.u16(blob, "nmethod._metadata_offset")
		}
		return d
	}
	d.places, d.end = from(blob, "nmethod._scopes_pcs_offset"), from(blob, "nmethod._dependencies_offset")
	d.metadata = from(blob, "nmethod._metadata_offset")
	if v.has("CompiledMethod._scopes_data_begin") {
		d.scopes = v.pointer(blob, "CompiledMethod._scopes_data_begin")
	} else {
		d.scopes = from(blob, "nmethod._scopes_data_offset")
	}
	return d
}

// compiled returns the frame of a compiled method, after those that it has inlined. A stub of the JVM has none.
func (v *VM) compiled(blob uint64, r registers) []remote.Frame {
	if !strings.HasSuffix(v.CString(v.pointer(blob, "CodeBlob._name")), "nmethod") {
		return nil
	}
	d := v.debugInfo(blob)
	all := v.scopesAt(d, r.pc)
	if all == nil { // a frame that awaits deoptimization has its former address in a slot
		all = v.scopesAt(d, v.U64(r.sp+v.u32(blob, "nmethod._orig_pc_offset")))
	}
	if all == nil { // a native method
		all = append(all, v.frame(v.method(v.pointer(blob, "nmethod._method", "CompiledMethod._method")), noBytecode, 0))
	}
	return all
}

func (v *VM) scopesAt(d debugInfo, pc uint64) (all []remote.Frame) {
	for place := d.places; place < d.end && all == nil; place += v.at("PcDesc") {
		if d.code+v.u32(place, "PcDesc._pc_offset") != pc {
			continue
		}
		for scope := v.u32(place, "PcDesc._scope_decode_offset"); scope != 0 && len(all) < remote.MaxFrames; {
			s := stream{v, d.scopes + scope}
			scope = s.unsigned()
			m := v.method(v.U64(d.metadata + 8*(s.unsigned()-1)))
			all = append(all, v.frame(m, max(s.unsigned(), 1)-1, 0)) // 0 is the method's entry
		}
	}
	return all
}
