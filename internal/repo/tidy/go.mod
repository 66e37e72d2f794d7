module github.com/zoobreak/zoobreak/internal/repo/tidy

go 1.27.0

require (
	github.com/stretchr/testify v1.12.1
	github.com/zoobreak/zoobreak v0.0.0
)

require go.yaml.in/yaml/v3 v3.0.6 // indirect

replace github.com/zoobreak/zoobreak => ../../..
