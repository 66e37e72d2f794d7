package scenarios

// TrainingPlan lets a test that reads scenario files see their training plans.
var TrainingPlan = (*Scenario).trainingPlan
