// Leads scores the signs by which a report guesses the cause of a stall. Its argument is a folder with a subfolder for each
// planted mistake, below which are that mistake's findings, as bench/recipes -shrink -keep writes them.
//
// Owns: the faulty functions of the mistakes, in faulty.txt. Those are the functions that ask whether a mistake is switched on.
//
// Does not own: the signs or their order (reports/internal/cause).
//
// May import: hunt and history/recorded.
//
// Start reading at: main.
package main
