//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/symbols"
)

// SpinError is ErrSpinning with the stack of the thread, innermost frame first. It is a sample, so it may differ between runs.
type SpinError struct{ Stack []symbols.Place }

func (*SpinError) Error() string { return ErrSpinning.Error() }
func (*SpinError) Unwrap() error { return ErrSpinning }

// sampleStack follows the frame pointers of a running thread. Code that keeps none shows only its innermost function.
func (t *Thread) sampleStack() (stack []symbols.Place) {
	const mostFrames = 32
	r, ok := t.attach()
	if !ok {
		return nil
	}
	defer r.detach()
	if !r.interrupt() {
		return nil
	}
	maps, _ := os.ReadFile(t.Proc("maps"))
	code, now := codeMap{string(maps), map[string]*symbols.File{}}, r.registers()
	address, _ := now.Position()
	for frame, below, link := now.Frame(); len(stack) < mostFrames; link = 0 {
		place, isCode := code.at(address)
		if !isCode {
			break
		}
		stack = append(stack, place)
		saved, ok := Load[struct{ frame, returnsTo uint64 }](t, frame)
		// A function that calls none has no frame, and only the link register knows its caller.
		if caller, isCode := code.at(link - 1); isCode && link != saved.returnsTo && caller.Function != place.Function {
			stack = append(stack, caller)
		}
		if !ok || frame < below {
			break
		}
		address, frame, below = saved.returnsTo-1, saved.frame, frame+1
	}
	return stack
}

// codeMap names the addresses of a process.
type codeMap struct {
	maps  string                   // the content of /proc/PID/maps
	files map[string]*symbols.File // by path; nil for one that cannot be read
}

func (m codeMap) at(address uint64) (place symbols.Place, isCode bool) {
	for line := range strings.Lines(m.maps) {
		var from, to, offset uint64
		var permissions string
		fmt.Sscanf(line, "%x-%x %s %x", &from, &to, &permissions, &offset)
		if address < from || address >= to || !strings.Contains(permissions, "x") {
			continue
		}
		if _, name, isFile := strings.Cut(strings.TrimSpace(line), " /"); isFile {
			return m.inFile("/"+name, offset+address-from), true
		}
		return symbols.Place{Function: "generated code"}, true
	}
	return place, false
}

func (m codeMap) inFile(name string, offset uint64) (place symbols.Place) {
	if _, tried := m.files[name]; !tried {
		content, _ := os.ReadFile(name)
		m.files[name], _ = symbols.Open(content)
	}
	if f := m.files[name]; f != nil {
		place = f.At(offset)
	}
	place.Function = cmp.Or(place.Function, fmt.Sprintf("%#x", offset))
	place.File = path.Base(cmp.Or(place.File, name))
	return place
}
