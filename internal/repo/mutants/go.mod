module github.com/zoobreak/zoobreak/internal/repo/mutants

go 1.27.0

require (
	github.com/stretchr/testify v1.12.1
	github.com/zoobreak/zoobreak v0.0.0
)

require (
	go.yaml.in/yaml/v3 v3.0.6 // indirect
	golang.org/x/text v0.45.0 // indirect
)

replace github.com/zoobreak/zoobreak => ../../..
