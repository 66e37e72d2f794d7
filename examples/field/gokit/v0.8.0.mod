module github.com/zoobreak/zoobreak/examples/field/gokit

go 1.25.0

replace github.com/zoobreak/zoobreak => ../../..

require (
	github.com/go-kit/kit v0.8.0
	github.com/go-zookeeper/zk v1.0.4
	github.com/zoobreak/zoobreak v0.0.0
)

require (
	github.com/anishathalye/porcupine v1.3.1 // indirect
	github.com/go-logfmt/logfmt v0.6.1 // indirect
	github.com/go-stack/stack v1.8.1 // indirect
	github.com/samuel/go-zookeeper v0.0.0-20180130194729-c4fab1ac1bec // indirect
)
