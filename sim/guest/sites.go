package guest

import (
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
)

// simulator is the import path of this module.
var simulator = strings.TrimSuffix(reflect.TypeFor[Process]().PkgPath(), "/sim/guest")

// standardRoot is the directory of the standard library as stacks show it. It is empty in a build with -trimpath.
var standardRoot = func() string {
	f := runtime.FuncForPC(reflect.ValueOf(path.Clean).Pointer())
	file, _ := f.FileLine(f.Entry())
	return strings.TrimSuffix(file, "path/path.go")
}()

// sites converts a stack for the history.
func sites(frames []frame) []history.Site {
	all := make([]history.Site, len(frames))
	for i, f := range frames {
		all[i] = f.whole()
	}
	return goroutines.ForHistory(all)
}

// whole returns the site with the whole path of its file.
func (f frame) whole() history.Site {
	return goroutines.SiteOf(f.function, f.file, f.line, standardRoot)
}

func (f frame) site() history.Site { return goroutines.WithShortFile(f.whole()) }

func (f frame) origin() history.Origin { return f.whole().Origin }

// callers is a stack that is cheap to take. Its names are looked up only when they are needed.
type callers [goroutines.MaxSites]uintptr

func takeCallers() (c callers) {
	runtime.Callers(2, c[:])
	return c
}

func (c *callers) frames() []frame { return framesAt(c[:]) }

// framesAt looks up the names of program counters, up to the first that is 0.
func framesAt(c []uintptr) (all []frame) {
	n := slices.Index(c, 0)
	if n < 0 {
		n = len(c)
	}
	for frames, more := runtime.CallersFrames(c[:n]), n > 0; more; {
		var f runtime.Frame
		f, more = frames.Next()
		all = append(all, frame{function: f.Function, file: f.File, line: f.Line})
	}
	return all
}
