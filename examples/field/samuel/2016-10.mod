module github.com/zoobreak/zoobreak/examples/field/samuel

go 1.25.0

replace github.com/zoobreak/zoobreak => ../../..

require (
	github.com/samuel/go-zookeeper v0.0.0-20161028232340-1d7be4effb13
	github.com/zoobreak/zoobreak v0.0.0
)

require github.com/anishathalye/porcupine v1.3.1 // indirect
