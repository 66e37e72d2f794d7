module github.com/zoobreak/zoobreak/internal/repo/mutants

go 1.25.0

require github.com/stretchr/testify v1.12.1

require github.com/zoobreak/zoobreak v0.0.0

require (
	go.yaml.in/yaml/v3 v3.0.5 // indirect
	golang.org/x/text v0.28.0 // indirect
)

replace github.com/zoobreak/zoobreak => ../../..
