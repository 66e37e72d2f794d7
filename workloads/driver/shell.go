package driver

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// shellDriver is the driver of a workload that has command lines. Values reach these as variables only. It sets pipefail,
// because "client | sort" would otherwise turn an error into an empty result, and so into lost writes.
const shellDriver = `while IFS=: read -r zb_id zb_call HOST KEY OLD VALUE; do
  export HOST KEY OLD VALUE
  zb_line=ZOOBREAK_CALL_$zb_call
  zb_out=$(exec </dev/null; set -eo pipefail; eval "${!zb_line}")
  printf '%s exit %d %s\n' "$zb_id" $? "${zb_out//$'\n'/ }"
done`

// The exit codes that mean more than an unknown outcome.
const (
	exitNotExecutable = 126
	exitNotFound      = 127
	exitNoEffect      = 200 // no common client uses it, so only the user can claim that a call failed for certain
)

// crashCodes are how a shell reports SIGILL, SIGABRT, SIGBUS, SIGFPE and SIGSEGV.
var crashCodes = []int{132, 134, 135, 136, 139}

// commandCrash is the error of a command that has ended with one of these.
type commandCrash struct {
	error
	failure history.ProcessFailure
}

// Shell returns the arguments and the environment of the program that runs the command lines.
func Shell(commands map[string]string) (args, env []string) {
	for _, name := range sorting.Keys(commands) {
		env = append(env, "ZOOBREAK_CALL_"+name+"="+commands[name])
	}
	return []string{"bash", "-c", shellDriver}, env
}

func shellRequest(id, host string, c workload.Call) string {
	return strings.Join([]string{id, c.Name, host, c.Key, c.Old, c.Value}, ":")
}

// readExit reads a line of the shell. Complaint is the last line that the command wrote to standard error.
func readExit(kind workload.Kind, c workload.Call, id, line, complaint string) (a answer, found bool, err error) {
	word, rest, _ := afterID(line, id)
	digits, output, _ := strings.Cut(rest, " ")
	code, err := strconv.Atoi(digits)
	if word != "exit" || err != nil {
		return a, false, nil
	}
	reason := strings.TrimSuffix(fmt.Sprintf("exit code %d: %s", code, cmp.Or(complaint, strings.TrimSpace(output))), ": ")
	switch {
	case code == exitNotExecutable || code == exitNotFound:
		err = errors.New("the command cannot run: " + reason)
	case slices.Contains(crashCodes, code):
		a.err = &commandCrash{errors.New(reason), history.ProcessFailure{Kind: history.Crashed, Exit: "exit code " + digits, Message: complaint}}
	case code != 0:
		a.reply.Refused, a.err = code == exitNoEffect, errors.New(reason)
	case c.Name == workload.Read || c.Name == workload.Dequeue || c.Name == workload.Append:
		a.reply, err = readResult(kind, c, output)
	}
	return a, true, err
}
