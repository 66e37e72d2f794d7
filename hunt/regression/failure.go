package regression

import (
	"io"

	"github.com/zoobreak/zoobreak/reports"
)

// WriteFailure writes a finding as every front end prints it: on one screen, or in full. Its first line says what broke.
func WriteFailure(w io.Writer, f reports.Finding, verbose bool) error {
	if verbose {
		return reports.Text(w, f)
	}
	return reports.Brief(w, f)
}
