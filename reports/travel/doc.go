// Package travel tells what there was at each moment of a finding: what each server, client and
// resource had, and the tree of znodes that each server had applied.
//
// Owns: Moment, how a history becomes changes of a State, and Model, from which all views of a finding draw their steps,
// lanes and bars.
//
// Does not own: the sentence of an event (reports), how a state is shown (reports/page and the
// command line), or any run: what the history does not say is not known here, and is left out.
//
// May import: reports for its sentences, and history, clock and wire for values.
//
// Start reading at: ModelOf and Moments, then traveller.record.
package travel
