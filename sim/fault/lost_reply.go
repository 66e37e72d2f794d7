package fault

import (
	"fmt"
	"strings"
	"unicode"
)

// LostReply resets a connection to a ZooKeeper on the client's own host, in place of the reply to a write that has succeeded.
// Its Point is a function under test and an operation, and its Visit counts the writes with that name.
const LostReply Kind = "lostreply"

func (c Clause) validateLostReply() error {
	isNamed := c.Point != "" && c.Visit > 0 && !strings.ContainsFunc(c.Point, unicode.IsSpace)
	if c.Kind == LostReply && (!isNamed || c.Waits() || c.At != 0 || c.Who.Index == 0) {
		return fmt.Errorf("%s names a write, and takes no time or trigger; write: at 0s %[1]s client 1 in Orders.place:create visit 1", c.Kind)
	}
	return nil
}
