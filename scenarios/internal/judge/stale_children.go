package judge

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
)

var withoutWrongChild = strings.NewReplacer(outcome.Finer+"an extra child", "", outcome.Finer+"a missing child", "")

// JoinStaleChildren gives views with an extra and with a missing child the one signature that older plans have stored.
// Every occurrence stays, as a repeat of the first.
func JoinStaleChildren(checks []outcome.Check) {
	for i := range checks {
		kept := checks[i].Findings[:0]
		for _, f := range checks[i].Findings {
			same := -1
			if f.Rule == programs.ViewConverges {
				f.Signature = withoutWrongChild.Replace(f.Signature)
				same = slices.IndexFunc(kept, func(o outcome.Finding) bool { return o.Signature == f.Signature })
			}
			if same < 0 {
				kept = append(kept, f)
				continue
			}
			first := private.Of(&kept[same])
			repeat := outcome.Finding{Class: f.Class, Message: f.Message, Evidence: f.Evidence, Defect: f.Defect}
			first.Repeats = slices.Concat(first.Repeats, []outcome.Finding{repeat}, private.Of(&f).Repeats)
		}
		checks[i].Findings = kept
	}
}
