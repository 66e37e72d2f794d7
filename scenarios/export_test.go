package scenarios

// IgnoredSettings is Scenario.ignoredSettings.
var IgnoredSettings = (*Scenario).ignoredSettings
