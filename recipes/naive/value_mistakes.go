package naive

var valueMistakes = []Mistake{
	{
		ID: "B07", Name: "a counter that retries after a version conflict",
		Idea:    "A version conflict means that another client was faster: read again and add.",
		Trigger: "a reply is lost after the write is applied",
		Rule:    "COUNTER", Symptom: "the counter is too high, or a write is reported as failed although it was applied",
		Hazard: "outcome unknown",
		Fix:    "recipes.Counter: each addition atomically writes a marker that shows whether it was applied",
		Where:  []string{"Curator: DistributedAtomicValue.tryOnce", "kazoo: Counter", "CURATOR-584"},
	},
	{
		ID: "B08", Name: "a set without a version",
		Idea:    "Read, add one, write.",
		Trigger: "two clients do this concurrently; no fault is needed",
		Rule:    "COUNTER", Symptom: "the counter is lower than the number of additions",
		Hazard: "two wanted the same",
		Fix:    "recipes.Counter or recipes.Value: write only if the version is the one that was read",
		Where:  []string{"Vespa #4532"},
	},
	{
		ID: "B44", Name: "version overflow",
		Idea:    "A write that names the version it read cannot overwrite another.",
		Trigger: "a node has changed four billion times, and two clients write at version -1",
		Rule:    "COUNTER", Symptom: "an update is lost, or a client waits forever for a greater version",
		Hazard: "two wanted the same",
		Fix:    "recipes.Counter: never leave a node at version -1, which matches any; order by zxid, not by version",
		Where:  []string{"CURATOR-688", "layotto #156"},
	},
	{
		ID: "B45", Name: "checking the ready flag only at the end",
		Idea:    "If the flag exists after I have read everything, the configuration is complete.",
		Trigger: "a new configuration is published between two reads; no fault is needed",
		Rule:    "CONFIG", Symptom: "a process runs with half of the old configuration and half of the new",
		Hazard: "two wanted the same",
		Fix:    "recipes.ReadyConfig: check before and after that the flag is the same node; or recipes.Config, which uses one Multi",
		Where:  []string{"Hunt et al., ZooKeeper: wait-free coordination (2010), section 2.3"},
	},
	{
		ID: "B46", Name: "related changes made one by one",
		Idea:    "Each write is safe, so the sequence is too.",
		Trigger: "a crash, a failed write or a reader comes between two writes",
		Rule:    "RING", Symptom: "a moved item is permanently in both places, or in neither",
		Hazard: "two wanted the same",
		Fix:    "client.Client.Multi, which is atomic",
		Where:  []string{"HBASE-16144", "HBASE-12865", "CURATOR-605"},
	},
}
