//go:build !(linux && amd64)

package realproc

func askKernel() (missing string, err error) { return "linux/amd64", nil }
