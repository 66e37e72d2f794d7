package zoobreak;

/** The names of the settings. "make settings" generates this file. */
final class SettingNames {
    static final String[] ALL = {
        "duration",
        "settle",
        "session-timeout",
        "ensemble",
        "clients",
        "min-session",
        "max-session",
        "zookeeper-version",
        "apache",
        "processes",
        "date",
        "with",
        "thorough",
        "without",
        "longest-outage",
        "no-faults",
        "strict",
        "checks",
        "fail-on-known-defects",
        "time-limit",
        "accept",
        "expect",
        "seeds",
        "for",
        "strategy",
        "workers",
        "shrink",
        "keep-going",
        "no-neighbors",
        "packages",
        "cover",
        "verbose",
    };

    private SettingNames() {}
}
