package main

// release is one version of a library, with the module that tests it.
type release struct {
	library, version string
	dir, modfile     string
}

func (r release) String() string { return r.library + " " + r.version }

// samuel/go-zookeeper has no tags, so its versions are the dates of commits.
var (
	samuel201504 = release{"samuel/go-zookeeper", "2015-04", "samuel", "2015-04.mod"}
	samuel201508 = release{"samuel/go-zookeeper", "2015-08", "samuel", "2015-08.mod"}
	samuel2016   = release{"samuel/go-zookeeper", "2016-10", "samuel", "2016-10.mod"}
	samuel2018   = release{"samuel/go-zookeeper", "2018-01", "samuel", "2018-01.mod"}
	samuel       = release{"samuel/go-zookeeper", "2020-12", "samuel", "go.mod"}
	goZK102      = release{"go-zookeeper/zk", "v1.0.2", "gozookeeper", "v1.0.2.mod"}
	goZK         = release{"go-zookeeper/zk", "v1.0.4", "gozookeeper", "go.mod"}
	dubbogo101   = release{"dubbogo/go-zookeeper", "v1.0.1", "dubbogo", "v1.0.1.mod"}
	dubbogo      = release{"dubbogo/go-zookeeper", "v1.0.3", "dubbogo", "go.mod"}
	zDivision    = release{"z-division/go-zookeeper", "v1.0.0", "zdivision", "go.mod"}
	libkv        = release{"docker/libkv", "v0.2.1", "libkv", "go.mod"}
	kvtools      = release{"kvtools/zookeeper", "v1.0.2", "kvtools", "go.mod"}
	confd        = release{"confd", "v0.16.0", "confd", "go.mod"}
	docker       = release{"Docker discovery", "v20.10.27", "docker", "go.mod"}
	vault0101    = release{"Vault", "v0.10.1", "vault", "v0.10.1.mod"}
	vault0104    = release{"Vault", "v0.10.4", "vault", "v0.10.4.mod"}
	vault        = release{"Vault", "v1.21.4", "vault", "go.mod"}
	gost111      = release{"dubbogo/gost", "v1.11.16", "gost", "v1.11.16.mod"}
	gost         = release{"dubbogo/gost", "v1.14.0", "gost", "go.mod"}
	prometheus2  = release{"Prometheus", "v2.5.0", "prometheus2", "go.mod"}
	prometheus   = release{"Prometheus", "v0.316.0", "prometheus", "go.mod"}
	goKit08      = release{"go-kit", "v0.8.0", "gokit", "v0.8.0.mod"}
	goKit        = release{"go-kit", "v0.13.0", "gokit", "go.mod"}
	vitess21     = release{"Vitess", "v0.21.0", "vitess", "v0.21.0.mod"}
	vitess       = release{"Vitess", "v0.24.4", "vitess", "go.mod"}
)
