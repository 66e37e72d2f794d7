package reports

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// Aftermath lists the findings of the run o that followed from f. For a finding in a dependency, it also says how to go on.
func Aftermath(f outcome.Finding, o *outcome.Outcome) (lines []string) {
	if cause := f.Follows; cause.Rule != "" {
		return []string{"It follows from: " + cause.Signature}
	}
	if o != nil {
		for _, other := range o.Findings() {
			if other.Follows.Rule != "" && other.Follows.Signature == f.Signature {
				lines = append(lines, "What followed: "+other.Signature)
			}
		}
	}
	d := f.Dependency
	if d == nil {
		return lines
	}
	signature, _ := json.Marshal(f.Signature) // a string cannot fail
	lines = append(lines,
		fmt.Sprintf("Other roles depend on %s. To go on testing them:", d.Role),
		fmt.Sprintf(`Accept this finding and its outage in testdata/zoobreak/accepted.json: [{"rule": %s, "reason": "why"}]`, signature))
	if d.Spare != nil {
		lines = append(lines, fmt.Sprintf("Or spare the role in the scenario file, in place of any faults.roles: faults: {spare: [%s]}",
			strings.Join(d.Spare, ", ")))
	}
	return lines
}
