package factkind

import "github.com/zoobreak/zoobreak/history"

// RivalsStopped says that a quiet end has told Hosts.Clients and the background writer to stop. Only Client runs on.
const RivalsStopped history.FactKind = "rivals.stopped"
