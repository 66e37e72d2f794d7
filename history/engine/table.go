package engine

const (
	// Latest is the engine of newly drawn plans.
	Latest = 15
	// oldest is the first engine with real processes. A plan that names an earlier one, or none, has its rules.
	oldest = 5
)

// Known reports whether this build can run the plans of an engine.
func Known(engine int) bool { return 0 <= engine && engine <= Latest }

// For returns the rules of an engine. Each row gives the last engine that has the rule.
func For(engine int) Rules {
	engine = max(engine, oldest)
	until := func(last int) bool { return engine <= last }
	return Rules{
		Engine:         engine,
		TrainingEngine: max(engine, 6),

		ReadOnlyRealFiles:   until(5),
		RealDescriptorRange: until(5),
		NoPermissionChecks:  until(5),
		SpecialEtcFiles:     until(5),
		NoRunDirectory:      until(5),
		TmpOutlivesPower:    until(5),
		MinimalProc:         until(5),
		AllSyncsCommitNames: until(6),
		OrderedAppends:      until(6),
		ZerosAnywhere:       until(7),
		UniformCheckout:     until(8),
		DatedCachedJars:     until(12),

		FewerCalls:             until(5),
		NoTerminals:            until(5),
		NoRobustFutexes:        until(5),
		RealSignals:            until(5),
		NoProcessorTime:        until(5),
		NoClockJitter:          until(5),
		RealProcessorCounters:  until(5),
		SpinnersKeepRunning:    until(5),
		GuestPollsTakeNoTime:   until(12),
		LoadingCountsAsPolling: until(5),
		LeakSanitizerRuns:      until(5),
		NoResourceLimits:       until(5),
		RelocatedArchives:      until(5),
		OnlyCyclesAreParked:    until(6),
		UnfilteredMemoryCalls:  until(6),
		RealGroups:             until(6),
		RealUserAndPaths:       until(7),
		NullPointersIgnored:    until(8),
		ExitedClientsStay:      until(13),
		PytestHidesErrors:      until(13),
		NoAuxiliaryVector:      until(13),
		IdenticalHosts:         until(7),

		BasicContainers: until(7),
		WritableMounts:  until(13),

		JVMOptionsInEnvironment: until(9),

		SpinningUnnoticed:     until(11),
		NarrowDelays:          until(11),
		NewPythonsUnread:      until(12),
		UnrelocatedArchives:   until(11),
		UnrehearsedJVMs:       until(11),
		RehearsedSelectors:    until(12),
		TestSetsByName:        until(12),
		WholeSpringArchives:   until(12),
		SmallModuleArchives:   until(11),
		ArchivePerTest:        until(10),
		EditsKeepPath:         until(10),
		TriggersInStartup:     until(10),
		CollectionsTakeNoTime: until(9),
		ChecksumsIgnored:      until(9),
		EtcdSnapshotsUnsynced: until(9),
		UrgentDataUnnoticed:   until(9),

		ClassesBySpelling:  until(8),
		LostMessagesArrive: until(8),

		WordsBesideIDsStay:    until(9),
		PingsPassHolds:        until(9),
		BackoffOnlyInClusters: until(9),

		GoClientsLoseFiles:  until(13),
		GoSetupUnchecked:    until(13),
		GoLoopsUnnoticed:    until(13),
		GoClientsExpand:     until(13),
		GoClientsNeedNonPIE: until(13),

		GuestsUseRealFiles:     until(14),
		ExitsEndTheWorker:      until(14),
		VariablesExcuseNothing: until(14),
		ParentsHaveData:        until(14),
		ExitsExcusedByTime:     until(14),
		SilentReplicasPass:     until(14),

		LongComposeGrace:      until(14),
		ShellsPassSignalsOn:   until(14),
		UpgradeKeepsContainer: until(14),

		BasicSockets:    until(5),
		StoppedResolve:  until(7),
		SharedHostNames: until(5),

		NoRoots:              until(5),
		NoRootsForGoClients:  until(7),
		NoReadiness:          until(5),
		ServersAreOneGroup:   until(5),
		FixedDefaultDuration: until(5),
		BlankPIDFilesStay:    until(6),
		UnorderedRestarts:    until(6),
		ServersAwaitNoLocks:  until(5),
		EnsembleIsUnobserved: until(9),
		NoTTLForGoGuests:     until(9),
		NoFourLetterWords:    until(9),
		FewerHoldRules:       until(7),
		BroadWaits:           until(9),
		AwaitsDeadRoles:      until(6),
		NoTestCleanups:       until(7),
		GuestsAreNeverSlow:   until(7),
		NoFinalServerChecks:  until(5),
		PythonStacksOnAbort:  until(6),
		CrashLoopsStayDown:   until(6),
		LeaksUnawaited:       until(5),
		RecoveryIsEstimated:  until(7),

		SilenceUnawaited:  until(12),
		WaitsOnlyIfStrict: until(13),
		ShortPatience:     until(13),

		LaxCallsAndCompose:  until(8),
		DoubtedStatusesFail: until(9),
		LaxStatements:       until(9),

		CasErrorsAreRefusals: until(11),
		CloseErrorsIgnored:   until(7),
		ShortFinalRead:       until(6),
		ShortRedelivery:      until(8),
		AwaitsOverwritten:    until(9),
		FinalReadAtOneServer: until(6),
		UniformOperations:    until(6),

		GoWaitersUnasked:     until(7),
		NoAntithesisSDK:      until(5),
		DroppedAssertions:    until(6),
		NoLoggedDeclarations: until(5),
		UnnamedGaps:          until(5),
		CoarseRefusals:       until(7),
		OneLimitPerSuite:     until(10),
		NoStartFailures:      until(5),
		FirstWordIsLevel:     until(9),
		FuturesUnwatched:     until(11),
		FixedPropertyTimes:   until(11),
		SettleHidesExpected:  until(12),
		NoWaitForConsumers:   until(11),
		FewerLogLevels:       until(7),

		ShortSessions:   until(10),
		IgnoredSettings: until(10),
		ShortConf:       until(10),
		NoLocalAddress:  until(11),

		FewerKnownCauses:  until(5),
		NoEpochRepair:     until(5),
		SnapshotSizeLimit: until(5),
	}
}
