package processes

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/callsites"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// java follows ZooKeeper's client, Curator and executors. Classes are known without their packages, which a build may relocate.
type java struct {
	*Process
	vm          *hotspot.VM
	unprobed    []uint64 // classes of probes that are loaded, and not yet initialized
	hasClient   bool
	hasCurator  bool
	wakeUps     int // since it has had a client
	collections uint64
	queued      objects // the headers of requests
	failed      objects // FutureTasks whose exceptions nobody has read
}

var curatorProbes = []string{"processBackgroundOperation", "queueOperation"}

// probes has the methods at which a thread hands something over without a system call. The options of a JVM that warms up
// keep them from being compiled.
var probes = map[string][]string{
	"ClientCnxn":           {"queuePacket"},
	"CuratorFrameworkImpl": curatorProbes,
	"CuratorFrameworkBase": curatorProbes, // newer versions derive the former from it
	"FutureTask":           {"setException", "report", "exceptionNow", "cancel"},
}

var (
	// curatorCarrier matches the files whose objects go on working in the background: recipes, and the builders of operations.
	curatorCarrier = regexp.MustCompile(`/framework/(recipes/|imps/\w+BuilderImpl\.java)`)
	// curatorRunner matches the methods whose first argument is a background operation.
	curatorRunner = regexp.MustCompile(`\.CuratorFramework(Impl|Base)\.((process|perform)BackgroundOperation|queueOperation)$`)
)

func isCuratorCarrier(f remote.Frame) bool {
	return strings.Contains(f.File, "/framework/") && curatorCarrier.MatchString(f.File)
}

func isCuratorRunner(f remote.Frame) bool {
	return strings.HasSuffix(f.Function, "Operation") && curatorRunner.MatchString(f.Function)
}

// Only Curator's objects take work from a thread that wakes another. In a process without them, the stacks of the first
// wake-ups are still read, because they show early whether the project has its source.
const searchedWakeUps = 100

func (j *java) stopped(t remote.Thread, mayWake bool) {
	j.followCollection()
	if !mayWake {
		return
	}
	j.addProbes() // each of those classes starts or wakes a thread before its probes matter
	if !j.hasClient {
		return
	}
	j.wakeUps++
	if j.hasCurator || !j.inProject && j.wakeUps <= searchedWakeUps {
		j.handsOver(j.vm.Stack(t))
	}
}

func (j *java) simpleName(class uint64) string {
	name := j.vm.ClassName(class)
	if strings.HasSuffix(name, ".FutureTask") && name != "java.util.concurrent.FutureTask" {
		return ""
	}
	return name[strings.LastIndexByte(name, '.')+1:]
}

func (j *java) addProbes() {
	for _, class := range j.vm.NewClasses() {
		if probes[j.simpleName(class)] != nil {
			j.unprobed = append(j.unprobed, class)
		}
	}
	j.unprobed = slices.DeleteFunc(j.unprobed, func(class uint64) bool {
		name := j.simpleName(class)
		j.hasClient = j.hasClient || name != "FutureTask"
		j.hasCurator = j.hasCurator || strings.HasPrefix(name, "Curator")
		done := j.vm.Probe(class, probes[name], j.stubs)
		if name == "CuratorFrameworkBase" {
			done = done && slices.ContainsFunc(j.vm.Subclasses(class), func(c uint64) bool {
				return j.simpleName(c) == "CuratorFrameworkImpl" && j.vm.Probe(c, curatorProbes, j.stubs)
			})
		}
		return done
	})
}

func (j *java) probed(stack []remote.Frame) {
	const header, callback = 1, 5 // among the arguments of queuePacket
	j.followCollection()
	switch entered := stack[0]; methodOf(entered) {
	case "setException":
		j.taskFails(j.vm.Argument(entered, 0), j.vm.Argument(entered, 1))
	case "report", "exceptionNow":
		if readerOf(sitesOf(stack)) != dropsIt {
			j.taskIsRead(j.vm.Argument(entered, 0))
		}
	case "cancel": // only Futures needs it
	case "queuePacket":
		site, address := j.handsOver(stack), j.vm.Argument(entered, header)
		j.queued[address] = object{site: site, class: j.vm.ClassOf(address)}
		j.pass(site, j.vm.Argument(entered, callback))
	default:
		j.handsOver(stack)
	}
}

// handsOver returns the call site of a thread's work, and passes it to the objects of Curator that the thread is using.
func (j *java) handsOver(stack []remote.Frame) callsites.Site {
	site, library := j.siteOf(stack, j.carriers)
	for _, f := range library {
		switch {
		case site.Lines == nil:
		case isCuratorRunner(f):
			j.pass(site, j.vm.Argument(f, 1))
		case isCuratorCarrier(f):
			j.pass(site, j.vm.Argument(f, 0))
		}
	}
	return site
}

func (j *java) carriers(f remote.Frame) []uint64 {
	switch {
	case isCuratorRunner(f):
		return []uint64{j.vm.Argument(f, 1)}
	case isCuratorCarrier(f):
		return []uint64{j.vm.Argument(f, 0), j.vm.Enclosing(f)}
	}
	return []uint64{j.vm.Argument(f, 0)}
}

// writes finds the header to which the library has just given the xid. If several have it, none is taken.
func (j *java) writes(_ remote.Thread, r request) (site callsites.Site) {
	matches := 0
	for address, o := range j.queued {
		if j.vm.ClassOf(address) != o.class {
			delete(j.queued, address)
		} else if j.vm.Int(address, "xid") == r.xid && j.vm.Int(address, "type") == int32(r.op) {
			site, matches = o.site, matches+1
			delete(j.queued, address)
		}
	}
	if matches != 1 {
		return callsites.Site{}
	}
	return site
}

// followCollection follows the objects that a garbage collection has moved. The thread that has collected makes a system
// call before any Java code runs again, so the old copies are still there.
func (j *java) followCollection() {
	count, active := j.vm.Collections()
	if active || count == j.collections {
		return
	}
	j.collections = count
	for _, table := range []*objects{&j.queued, &j.failed, &j.origins} {
		before := *table
		*table = objects{}
		for address, o := range before {
			to := j.vm.MovedTo(address)
			if to != 0 && j.vm.ClassOf(to) == o.class {
				o.survivor = true
				(*table)[to] = o
			} else if _, taken := (*table)[address]; to == 0 && o.survivor && !taken && j.vm.ClassOf(address) == o.class {
				(*table)[address] = o
			} else if o.task != nil && to != 0 { // it lives on, and may be read unseen
				o.task.read = true
			}
		}
	}
}
