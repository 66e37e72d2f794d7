package jobs;

/** The planted mistakes. The system property "mistake" switches one on. */
enum Mistake {
    /** The master deletes an open job, and then creates it in the inbox. */
    MOVE_IN_TWO_STEPS,
    /** The master's transactions do not check that it is still the master. */
    WRITE_WITHOUT_EPOCH,
    /** The master takes jobs back only from members that it has seen alive. */
    RECLAIM_ONLY_SEEN,
    /** A node leaves the election when its connection is suspended, and does not return. */
    RESIGN_FOR_GOOD,
    /** A submission has no receipt, so its retry can submit the job again. */
    SUBMIT_WITHOUT_RECEIPT,
    /** An exception escapes from the periodic task that submits jobs, which cancels the task. */
    PERIODIC_TASK_DIES,
    /** A node registers in its first session only. */
    REGISTER_ONCE,
    /** A worker writes the counter without the version that it has read. */
    BLIND_COUNTER,
    /** A worker sets its watch after it has done the jobs that it found. */
    WATCH_AFTER_WORK,
    /** A worker records a job as done although the master has taken it back. */
    FINISH_TAKEN_JOB,
    /** A round that fails is logged, and not repeated. */
    FAILED_ROUND_DROPPED,
    /** An event that arrives during a round does not start another. */
    WAKEUP_LOST,
    /** A node that finds the first znode of the layout takes all of it for created. */
    LAYOUT_ASSUMED,
    /** A node that starts sets the counter to 0, although others may have begun. */
    COUNTER_RESET_AT_START,
    /** A node takes its first registration for done when the connection is lost. */
    FIRST_REGISTRATION_ASSUMED;

    private static final String NAME = System.getProperty("mistake", "");
    private static final Mistake CHOSEN = NAME.isEmpty() ? null : valueOf(NAME);

    boolean isMade() {
        return this == CHOSEN;
    }
}
