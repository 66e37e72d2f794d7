package silence

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
)

func TestADeadlineCanPassInAPause(t *testing.T) {
	at := func(seconds time.Duration) clock.Instant { return clock.Instant(0).Add(seconds * time.Second) }
	withoutFaults := Finish{Process: 1, At: at(10), Sent: 100}
	assert.True(t, withoutFaults.Explains(Finish{Process: 1, At: at(15), Sent: 50}, 8*time.Second))
	assert.False(t, withoutFaults.Explains(Finish{Process: 1, At: at(15), Sent: 50}, 0), "nothing made it late")
	assert.False(t, withoutFaults.Explains(Finish{Process: 1, At: at(6), Sent: 20}, 4*time.Second), "it had time left")
}
