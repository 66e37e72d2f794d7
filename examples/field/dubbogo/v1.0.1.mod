module github.com/zoobreak/zoobreak/examples/field/dubbogo

go 1.25.0

replace github.com/zoobreak/zoobreak => ../../..

require (
	github.com/dubbogo/go-zookeeper v1.0.1
	github.com/zoobreak/zoobreak v0.0.0
)

require github.com/anishathalye/porcupine v1.3.1 // indirect
