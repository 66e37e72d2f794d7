package factkind

import "github.com/zoobreak/zoobreak/history"

// HabitsAwaited says that all programs and the background writer have run on from Guest.Since until now. A habit could stay away
// for Guest.Patience, and a session could end because of the faults for Guest.Notice.
const HabitsAwaited history.FactKind = "habits.awaited"
