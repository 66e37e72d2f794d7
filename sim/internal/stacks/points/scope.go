package points

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/sim/host/delays"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
)

var (
	// pointless is what ZooKeeper's and Curator's jars have beside their clients: servers, records, helpers of tests and Guava.
	// Serializers would spend the delays of a start-up on their own caches, and an embedded server on its metrics.
	pointless = regexp.MustCompile(`zookeeper\.(server|proto|data|txn|common|metrics|jmx|audit|util)\.|curator[.-](test|shaded|drivers)\.|` +
		`\.(jackson|gson|snakeyaml|protobuf|codahale\.metrics)\.|\$\$Lambda|\.<clinit>$`)
	// recipes and clients match a package of Java or a file of Python.
	recipes = regexp.MustCompile(`curator\d*\.(framework\.(recipes|listen|state)|x)\b|zookeeper\.recipes|springframework\..*zookeeper|zkclient|/kazoo/recipe/`)
	clients = regexp.MustCompile(`\.(zookeeper|curator|jetcd|redisson|lettuce|jedis|kafka)|\.py$`)

	concurrent = regexp.MustCompile(`^java\.util\.concurrent\.|^java\.lang\.Thread\.(start|interrupt|interrupted|isInterrupted|isAlive)$`)
	collection = regexp.MustCompile(`^java\.util\.\w*(Map|List|Set|Queue|Deque|Collection|Iterator|Vector|Hashtable)$`)
)

// weightOf returns that of the points in a function by its name, or 0 if it has none.
func weightOf(s history.Site) delays.Weight {
	place := s.Package
	if place == "" {
		place = s.File
	}
	switch {
	case !isOfProgram(s) || pointless.MatchString(s.Function):
		return 0
	case frames.IsUsers(s):
		return delays.OfUser
	case recipes.MatchString(place):
		return delays.OfRecipe
	case clients.MatchString(place):
		return delays.OfClient
	}
	return 0
}

func isOfProgram(s history.Site) bool {
	return s.Origin != history.InStandard && s.Origin != history.InSimulator
}

// lesser divides the weight of an instruction that only may touch what threads share.
const lesser = 4

// weigh returns the weight of an instruction in a method, or 0 if it is no point.
func (f *Finder) weigh(in hotspot.Instruction, method delays.Weight) delays.Weight {
	isCall, ofUser := in.Operation == hotspot.Invoke, method == delays.OfUser
	switch {
	case in.Operation == hotspot.EnterMonitor, in.Modifiers&(hotspot.Volatile|hotspot.Synchronized) != 0:
		return method
	case in.Own && !isCall && ofUser && in.Modifiers&hotspot.Final == 0: // the user may have forgotten volatile
		return method / 2
	case in.Own, isInert(in):
		return 0
	case isCall && concurrent.MatchString(in.Class+"."+in.Name):
		return method
	case isCall && ofUser && collection.MatchString(in.Class):
		return method / lesser
	case !f.hasPoints(in.Class):
		return 0
	case ofUser:
		return method / 2
	}
	return method / lesser // it may be volatile, synchronized, or a listener
}

// isInert reports whether an instruction names a constructor, a constant or something that the compiler has made.
func isInert(in hotspot.Instruction) bool {
	isConstant := in.Operation == hotspot.GetField && strings.IndexFunc(in.Name, unicode.IsUpper) == 0
	return isConstant || strings.ContainsAny(in.Name, "<$") || strings.HasPrefix(in.Class, "[") || in.Class == "java.util.concurrent.TimeUnit"
}

func (f *Finder) hasPoints(class string) bool {
	if _, known := f.classes[class]; !known {
		f.classes[class] = f.functionOf(frames.Java(class+".", "", 0)).weight > 0
	}
	return f.classes[class]
}
