package stack

import (
	"path"
	"runtime"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

const properties = "github.com/zoobreak/zoobreak/checkers/properties"

// OfUser returns the calls within a function of package properties, innermost first, without that package's and the standard library's.
func OfUser(caller string) (sites []history.Site) {
	var pcs [64]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(0, pcs[:])])
	first, more := frames.Next()
	standard := strings.TrimSuffix(path.Dir(first.File), "runtime") // empty under -trimpath
	for more {
		var f runtime.Frame
		if f, more = frames.Next(); f.Function == properties+"."+caller {
			break
		}
		dir, name := path.Split(f.Function)
		name, _, _ = strings.Cut(name, ".")
		site := history.Site{Function: f.Function, File: path.Base(f.File), Line: f.Line, Package: dir + name}
		inRoot, isBelow := strings.CutPrefix(f.File, standard)
		top, _, _ := strings.Cut(inRoot, "/")
		if strings.HasSuffix(f.File, "_test.go") {
			site.Origin = history.InTest
		} else if strings.HasPrefix(site.Package, properties) || isBelow && !strings.Contains(top, ".") {
			continue
		}
		sites = append(sites, site)
	}
	return sites
}
