package slowtest

import "os"

// DefaultModes are the modes of faults that strong seeds add, as a value of the setting without.
const DefaultModes = "thorough,kills,pauses"

// ShortHunts gives only short seeds to the hunts of this process and of its children. TestMain calls it in a package whose tests
// hunt programs, and are about something else than the default faults. A child that is a test again keeps what it was given.
func ShortHunts() {
	if _, isSet := os.LookupEnv("ZOOBREAK_WITHOUT"); !isSet {
		os.Setenv("ZOOBREAK_WITHOUT", DefaultModes)
	}
}

// TrueDefaults are the variables that undo ShortHunts for one command.
var TrueDefaults = []string{"ZOOBREAK_WITHOUT="}

// ShortEnv returns a whole environment for a command: the variables, and those of ShortHunts.
func ShortEnv(variables ...string) []string {
	return append([]string{"ZOOBREAK_WITHOUT=" + DefaultModes}, variables...)
}
