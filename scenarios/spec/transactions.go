package spec

import (
	"errors"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// transactionsFlaw checks the fields that only the workload of transactions has, or lacks.
func (w *readyWorkload) transactionsFlaw() (field string, err error) {
	switch {
	case w.Kind != workload.Transactions && w.Isolation != "":
		return "isolation", errors.New("only transactions have an isolation level")
	case w.Kind != workload.Transactions:
		return "", nil
	case w.Isolation == "":
		return "", fmt.Errorf("it needs the isolation that the system promises: %s", strings.Join(isolation.LevelNames(), ", "))
	case len(w.Commands) > 0 || w.hasBuiltInCalls():
		return w.forms()[0], errors.New("transactions need a driver")
	case len(w.Driver) == 0:
		return "", errors.New("it needs a driver that runs one transaction")
	}
	return "isolation", w.Isolation.Validate()
}
