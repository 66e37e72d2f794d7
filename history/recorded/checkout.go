package recorded

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"
)

// Checkout is what a run saw of one copy of a project, and would see differently in another copy of the same commit.
type Checkout struct {
	// Dir is the project's path below /simhost.
	Dir string `json:"dir"`
	// Path is the user's PATH, with simulated paths. A directory that the run did not use is a row of underscores of its length.
	Path string `json:"path"`
	// ShiftDays is by how much programs saw files as older than they were.
	ShiftDays int `json:"shift_days"`
	// Date, if set, replaces the plan's date. A run that shows real times needs it, so that no file is from the future.
	Date time.Time `json:"date,omitzero"`
	// Files has the mode, the real time in nanoseconds, a checksum and the name of each file that the run looked up.
	Files []CheckoutFile `json:"files,omitempty"`
}

// Unnamed stands in Checkout.Dir for a directory whose name is not shown. The first is always one.
const Unnamed = "_"

// Validate names the field that is wrong, if one is. The receiver may be nil.
func (c *Checkout) Validate() error {
	const maxShiftDays, firstYear, lastYear = 100_000, 1970, 2261
	switch {
	case c == nil:
	case !strings.HasPrefix(c.Dir, Unnamed+"/") || slices.ContainsFunc(strings.Split(c.Dir, "/"), isNoName):
		return fmt.Errorf("dir is %q; it must be a path such as _/_/shop", c.Dir)
	case strings.Contains(c.Path, "\x00"):
		return fmt.Errorf("path is %q; it must not have a null byte", c.Path)
	case c.ShiftDays < 0 || c.ShiftDays > maxShiftDays:
		return fmt.Errorf("shift_days is %d; it must be 0 to %d", c.ShiftDays, maxShiftDays)
	case !c.Date.IsZero() && (c.Date.Year() < firstYear || c.Date.Year() > lastYear):
		return fmt.Errorf("date is %s; it must be in the years %d to %d", c.Date.Format(time.DateOnly), firstYear, lastYear)
	}
	return nil
}

func isNoName(name string) bool {
	return name == "" || name == "." || name == ".." || strings.Contains(name, "\x00")
}

// CheckoutFile is a file or directory that a run looked up. A plan may have hundreds, so each is stored as one line.
type CheckoutFile struct {
	Name     string // relative to the project, or else as programs see it; "#" and a hash for a directory that the run did not enter
	Mode     fs.FileMode
	Modified int64  // the real time, in nanoseconds since 1970
	Sum      uint32 // of the content, or of the names in a directory
}

// MarshalText implements encoding.TextMarshaler.
func (f CheckoutFile) MarshalText() ([]byte, error) {
	return fmt.Appendf(nil, "%03o %d %08x %s", uint32(f.Mode), f.Modified, f.Sum, f.Name), nil
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (f *CheckoutFile) UnmarshalText(text []byte) error {
	fields := strings.SplitN(string(text), " ", 4)
	_, err := fmt.Sscanf(string(text), "%o %d %x ", &f.Mode, &f.Modified, &f.Sum)
	if err != nil || len(fields) < 4 || f.Mode > fs.ModePerm {
		return fmt.Errorf("%q is not MODE TIME SUM NAME", text)
	}
	f.Name = fields[3]
	return nil
}
