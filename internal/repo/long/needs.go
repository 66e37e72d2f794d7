package main

import (
	"cmp"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// program is something that a row needs, besides Go, git, make and bash.
type program struct {
	file   string // a command, or an absolute path
	debian string // its packages in Debian 12; empty if that has none, or too old a one
}

type programs []program

var (
	browser    = programs{{"chromium", "chromium fonts-dejavu-core"}, {"dot", "graphviz"}, {"xmllint", "libxml2-utils"}, {"npm", "npm"}}
	compiler   = programs{{"cc", "gcc libc6-dev"}}
	conda      = programs{{file: "micromamba"}}
	etcd       = programs{{"etcd", "etcd-server"}, {"etcdctl", "etcd-client"}}
	java       = programs{{"/usr/bin/javac", "default-jdk-headless"}, {"/usr/share/java/slf4j-simple.jar", "libslf4j-java"}}
	kazoo      = programs{{"/usr/lib/python3/dist-packages/kazoo", "python3-kazoo"}, {"/usr/lib/python3/dist-packages/pytest", "python3-pytest"}}
	maven      = programs{{file: "mvn"}, {file: "javac"}}
	namespaces = programs{{"unshare", "util-linux"}, {"ip", "iproute2"}}
	redis      = programs{{"redis-server", "redis-server"}, {"/usr/lib/python3/dist-packages/redis", "python3-redis"}}
	venv       = programs{{"/usr/lib/python3.11/ensurepip", "python3-venv"}}
	zookeeper  = slices.Concat(java, programs{{"/usr/share/java/zookeeper.jar", "zookeeper"}})
	curator    = slices.Concat(java, programs{{"/usr/share/java/curator-recipes.jar", "libcurator-recipes-java"}})
	junit      = slices.Concat(zookeeper, programs{{"/usr/share/java/junit-jupiter-api.jar", "junit5"}})
	postgres   = programs{{"/usr/lib/postgresql/15/bin/postgres", "postgresql-15"}, {"/usr/lib/python3/dist-packages/psycopg2", "python3-psycopg2"}}
	patroni    = slices.Concat(postgres, programs{{"patroni", "patroni"}})
	galera     = programs{
		{"/usr/sbin/mariadbd", "mariadb-server"}, {"/usr/lib/galera", "galera-4"}, {"rsync", "rsync"},
		{"/usr/lib/python3/dist-packages/pymysql", "python3-pymysql"},
	}
	// ofCI are the main ones that .ci/run installs. A test that misses another one is skipped, which fails its row.
	ofCI = slices.Concat(browser, compiler, curator, etcd, junit, kazoo, namespaces, postgres, redis)
)

func (p program) isInstalled() bool {
	_, noCommand := exec.LookPath(p.file)
	_, noFile := os.Stat(p.file)
	return noCommand == nil || strings.HasPrefix(p.file, "/") && noFile == nil
}

func (r row) absent() programs {
	return slices.DeleteFunc(slices.Concat(r.needs...), program.isInstalled)
}

// missing names what this machine lacks for the row.
func (r row) missing() (names []string) {
	for _, p := range r.absent() {
		names = append(names, strings.Fields(cmp.Or(p.debian, p.file))...)
	}
	return distinct(names)
}

func missingPackages(rows []row) (names []string) {
	for _, r := range rows {
		for _, p := range r.absent() {
			names = append(names, strings.Fields(p.debian)...)
		}
	}
	return distinct(names)
}

func distinct(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }
