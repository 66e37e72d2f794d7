//go:build !linux || !(amd64 || arm64)

package realproc

func askKernel() (missing string, err error) { return "linux/amd64 or linux/arm64", nil }
