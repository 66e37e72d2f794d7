package history

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/zoobreak/zoobreak/history/recorded"
)

// ClientName is the name of a client wherever one is shown: "client A" to "client Z", then
// "client 27". Client 0 is the probe, which checks for progress after the last fault.
func ClientName(id int) string {
	switch {
	case id == 0:
		return "probe"
	case id < 0:
		return "server " + strconv.Itoa(-id) // see ServerAsClient
	case 1 <= id && id <= 26:
		return "client " + string(rune('A'+id-1))
	}
	return "client " + strconv.Itoa(id)
}

// ServerRole is the role of a server in its cluster. A custom service may define more.
type ServerRole string

// The roles of a ZooKeeper server.
const (
	Looking   ServerRole = "looking"
	Following ServerRole = "following"
	Leading   ServerRole = "leading"
	Observing ServerRole = "observing"
)

// Cause says how a fact came about. In an Unexpected fact it names the violated protocol rule, and
// is part of the finding's signature.
type Cause string

// The causes.
const (
	Killed     Cause = "killed"      // Stopped, ClientStopped
	PowerLost  Cause = "lost power"  // Stopped, ClientStopped
	Exited     Cause = "exited"      // Stopped: the program of a guest server returned
	Terminated Cause = "stop signal" // Stopped, ClientStopped: it has exited in a graceful restart
	BitRot     Cause = "rot"         // Damaged
	Wiped      Cause = "wipe"        // Damaged
	Recovered  Cause = "recovered"   // Restored: the server read the state from its own disk at startup
)

// Hosts lists the servers and clients that a fact is about, by number.
type Hosts struct {
	Servers   []int `json:"servers,omitempty"`   // of a configuration: the voters
	Observers []int `json:"observers,omitempty"` // of a configuration
	Clients   []int `json:"clients,omitempty"`
	// Weights has one for each voter of a configuration with hierarchical quorums.
	Weights []Weight `json:"weights,omitempty"`
	// Blocked has the links that a partition of guest servers has chosen, if its targets do not say which they are.
	Blocked []Link `json:"blocked,omitempty"`
	// Partial has the messages that a fault has cut short.
	Partial []recorded.PartialMessage `json:"partial,omitempty"`
	// Race describes the request that a fault has held.
	Race *recorded.Race `json:"race,omitempty"`
}

// Weight is what a voter counts in its group.
type Weight struct {
	Server int `json:"server"`
	Group  int `json:"group"`
	Weight int `json:"weight"`
}

// Source says what produced an Event operation, or a Note that is not the program's.
type Source string

// The sources.
const (
	FromSession Source = "session" // the state of the session changed
	FromWatch   Source = "watch"   // a watch delivered a notification

	FromSimulator Source = "simulator" // a Note about a guest, such as the call site of a crash point
)

// JSON is one JSON value, or empty for none. It is a string so that an Op stays comparable and
// immutable, but is encoded as the value itself.
type JSON string

// ToJSON encodes a value.
func ToJSON(v any) (JSON, error) {
	b, err := json.Marshal(v)
	if err != nil {
		return "", fmt.Errorf("history: %w", err)
	}
	return JSON(b), nil
}

// Decode stores the value in what v points to. An empty JSON decodes as null.
func (j JSON) Decode(v any) error {
	b, _ := j.MarshalJSON()
	if err := json.Unmarshal(b, v); err != nil {
		return fmt.Errorf("history: %w", err)
	}
	return nil
}

// MarshalJSON implements json.Marshaler.
func (j JSON) MarshalJSON() ([]byte, error) {
	if j == "" {
		return []byte("null"), nil
	}
	return []byte(j), nil
}

// UnmarshalJSON implements json.Unmarshaler. It drops white space, so the layout of a file does not
// affect comparisons.
func (j *JSON) UnmarshalJSON(b []byte) error {
	var compact bytes.Buffer
	err := json.Compact(&compact, b)
	*j = JSON(compact.String())
	return err
}
