module github.com/zoobreak/zoobreak/examples/field/vault

go 1.25.0

replace github.com/zoobreak/zoobreak => ../../..

require (
	github.com/hashicorp/go-hclog v0.9.2
	github.com/hashicorp/vault v0.10.1
	github.com/zoobreak/zoobreak v0.0.0
)

require (
	github.com/anishathalye/porcupine v1.3.1 // indirect
	github.com/armon/go-metrics v0.4.1 // indirect
	github.com/golang/protobuf v1.3.2 // indirect
	github.com/hashicorp/errwrap v1.1.0 // indirect
	github.com/hashicorp/go-immutable-radix v1.0.0 // indirect
	github.com/hashicorp/go-multierror v1.1.1 // indirect
	github.com/hashicorp/golang-lru v0.5.0 // indirect
	github.com/samuel/go-zookeeper v0.0.0-20180130194729-c4fab1ac1bec // indirect
)
