package processes

import (
	"github.com/zoobreak/zoobreak/history/recorded"
)

// taskError is an exception that a FutureTask has caught.
type taskError struct {
	recorded.TaskError
	lines []recorded.Line
	read  bool
}

// maxTaskErrors bounds those of one guest.
const maxTaskErrors = 1000

// taskFails keeps the exceptions that have passed through the user's code. An interrupt is how an executor is shut down.
func (j *java) taskFails(task, exception uint64) {
	if exception == 0 || len(j.taskErrors) == maxTaskErrors {
		return
	}
	t := j.vm.Throwable(exception)
	lines := j.userLines(sitesOf(t.Stack))
	if lines == nil || t.Class == "java.lang.InterruptedException" {
		return
	}
	e := &taskError{TaskError: recorded.TaskError{Client: j.number, At: j.now(), Exception: t.Class, Message: t.Message}, lines: lines}
	j.taskErrors, j.failed[task] = append(j.taskErrors, e), object{class: j.vm.ClassOf(task), task: e}
}

func (j *java) taskIsRead(task uint64) {
	if o, has := j.failed[task]; has {
		o.task.read = true
		delete(j.failed, task)
	}
}
