// Package recorded has the parts of stored plans, histories and results that only this module builds.
//
// Public structs have fields of these types, so that a stored file decodes whole. Their JSON is a promise to users;
// the names in this package are not.
//
// Owns: those parts, as plain data.
//
// Does not own: the files that contain them (history, history/outcome, reports), or the code that fills them.
//
// May import: clock.
//
// Start reading at: Recipes.
package recorded
