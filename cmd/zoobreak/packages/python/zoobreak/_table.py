"""The form and the help of each setting. "make settings" generates this file."""
SETTINGS = {
    "duration": (
        "time", "how long faults can happen (10s)"),
    "settle": (
        "time", "how long the system has to recover after the faults"),
    "session-timeout": (
        "time", "the programs' own timeout, around which faults are drawn"),
    "ensemble": (
        "number", "how many servers ZooKeeper has (3)"),
    "clients": (
        "number", "how many processes run the program (3; in pytest 1)"),
    "min-session": (
        "time", "the shortest session timeout that ZooKeeper grants (1s)"),
    "max-session": (
        "time", "the longest session timeout that ZooKeeper grants (40s)"),
    "zookeeper-version": (
        "version", "what the built-in servers behave like: a release from 3.8.0 to 3.10 (3.8.8)"),
    "apache": (
        "", "run Apache ZooKeeper's servers in place of the built-in ones"),
    "processes": (
        "", "run each client of a Go test in a process of its own"),
    "date": (
        "date", "what wall clocks show when a run begins (2026-01-01)"),
    "with": (
        "names", "give every seed these modes of faults, such as threads, clocks or kills"),
    "thorough": (
        "", "make every seed strong"),
    "without": (
        "names", "leave out kills, pauses, thorough or surge, or a kind of fault such as graceful, rollback or expire"),
    "longest-outage": (
        "time", "the longest that a fault lasts; giving up within it is a finding"),
    "no-faults": (
        "", "inject no faults, to try the test itself"),
    "strict": (
        "", "also fail on the notes about the program, such as gave-up"),
    "checks": (
        "all|default", "with all, also fail on the rules that not every system promises, such as HERD"),
    "fail-on-known-defects": (
        "", "also fail on the defects of client libraries that only delay"),
    "time-limit": (
        "time", "how long each test of a program may take after the faults (2m; 5m without an ensemble)"),
    "accept": (
        "pattern", "findings that match fail nothing; repeatable"),
    "expect": (
        "pattern", "pass only if a finding matches"),
    "seeds": (
        "seeds", "a count, FIRST..LAST, or a branching seed such as 42@1500:7; 0 runs only saved plans"),
    "for": (
        "time", "run new seeds for this long, instead of fixed ones"),
    "strategy": (
        "names", "swarm, uniform, priorities, dense, aftershocks, crashes, branches, guided or portfolio; several with commas (swarm)"),
    "workers": (
        "number", "how many runs happen at once (one for each processor)"),
    "shrink": (
        "number", "the most runs to spend on shrinking a finding; 0 reports it as found"),
    "keep-going": (
        "", "go through all seeds after a finding; false stops at the first"),
    "no-neighbors": (
        "", "run only the exact saved plans, and no plans near them"),
    "packages": (
        "names", "the installed Java or Python packages under test"),
    "cover": (
        "", "measure code coverage, and list the error handling that no run reached"),
    "verbose": (
        "", "print findings in full, and passes with all counts"),
}
# The numbers that some switches take.
LEVELS = {
    "strict": [1, 2],
}
