package budget

// measureEvery is how many bytes may be written before the files are measured again, which takes a walk of all of them.
const measureEvery = 16 << 20

// AddFiles counts the files of a host for the rest of the run: they outlive its processes.
func (b *Budget) AddFiles(usage func() int64) { b.files = append(b.files, usage) }

// Write is called before files take up to so many more bytes. It returns nil if they may.
func (b *Budget) Write(bytes int) *Exceeded {
	if b.unmeasured += bytes; b.unmeasured < measureEvery || b.full != nil {
		return b.full
	}
	total := int64(bytes)
	for _, usage := range b.files {
		total += usage()
	}
	if total > b.limits.Files {
		b.full = &Exceeded{size(b.limits.Files) + " of files on simulated disks and in /tmp", "let it write less, or configure smaller logs and preallocated files"}
	}
	b.unmeasured = 0
	return b.full
}
