// Package play lets a person be the adversary: look at a world between two events, and choose what goes
// wrong next.
//
// Owns: Game, its commands, and Stage, the world that one plays in.
//
// Does not own: the world, its plans or its judges. A game is an ordinary plan that grows: after each
// choice the whole plan is run again, and looked at up to where the person was. So nothing has to be
// stopped, saved or taken back. Nor the terminal: lines come in, and text goes out.
//
// May import: scenarios, scenarios/catalogue, history/outcome, sim/fault; reports with reports/travel
// and reports/inspect, which tell what there was at a moment; history and clock.
//
// Start reading at: Game.Do.
package play
