module github.com/zoobreak/zoobreak/examples/valkeyrie

go 1.27.0

replace github.com/zoobreak/zoobreak => ../..

require (
	github.com/kvtools/valkeyrie v1.0.0
	github.com/kvtools/zookeeper v1.0.2
	github.com/stretchr/testify v1.12.1
	github.com/zoobreak/zoobreak v0.0.0
)

require (
	github.com/go-zookeeper/zk v1.0.4 // indirect
	go.yaml.in/yaml/v3 v3.0.6 // indirect
	golang.org/x/text v0.45.0 // indirect
)
