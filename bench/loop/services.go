package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// serviceCases pass correct services. Each is measured after a run without faults, which makes its class-data archives.
func serviceCases(before *checkout) []benchCase {
	invoices := func(c *checkout) (*javaProject, error) { return newInvoicesProject(c, before) }
	curator := func(c *checkout) (*javaProject, error) { return newCuratorProject(c, before) }
	const thorough = "-Dzoobreak.thorough"
	return []benchCase{
		{"Spring Boot with Redis, 10 thorough seeds", passInJava(newQuotasProject, "quotas.QuotasTest", 10, thorough)},
		{"examples/spring, 10 thorough seeds", passInJava(invoices, "billing.InvoicesTest", 10, thorough)},
		{"shards on kazoo, 20 thorough seeds", passShards},
		{"bench/curator, 20 seeds", passInJava(curator, "jobs.JobsTest", 20)},
	}
}

func passInJava(project func(*checkout) (*javaProject, error), class string, seeds int, options ...string) func(*checkout) (sample, error) {
	return func(c *checkout) (sample, error) {
		p, err := project(c)
		if err != nil {
			return sample{}, err
		}
		if _, err := p.testClass(class, 0, append(options, "-Dzoobreak.no-faults", "-Dzoobreak.seeds=1")...); err != nil {
			return sample{}, err
		}
		return p.testClass(class, 0, append(options, fmt.Sprint("-Dzoobreak.seeds=", seeds))...)
	}
}

func newQuotasProject(c *checkout) (*javaProject, error) {
	p, err := copyJavaProject(c, "quotas")
	if err != nil {
		return nil, err
	}
	return p, p.compile("classes", "Gateway.java", "Quotas.java", "QuotasTest.java")
}

// newInvoicesProject has the older checkout's example, with the fix that its README gives.
func newInvoicesProject(c, before *checkout) (*javaProject, error) {
	p, err := copyJavaProject(c, "invoices")
	if err != nil {
		return nil, err
	}
	sources, err := p.addSources(filepath.Join(before.source, "examples", "spring"))
	if err != nil {
		return nil, err
	}
	err = p.replace("src/main/java/billing/Invoices.java", "setData().forPath", "setData().withVersion(read.getVersion()).forPath")
	return p, cmp.Or(err, p.compile("classes", sources...))
}

func passShards(c *checkout) (sample, error) {
	inProject, pytest, err := newPythonProject(c, filepath.Join(c.module, "testdata", "shards"))
	if err != nil {
		return sample{}, err
	}
	return inProject.run(append(pytest, "--zoobreak-workers=1", "--zoobreak-seeds=20")...)
}

// newPythonProject copies a project, installs the checkout's plugin into a new virtual environment, and makes a run without faults.
func newPythonProject(c *checkout, source string) (inProject command, pytest []string, err error) {
	if inProject.dir, err = c.prepare(zoobreak); err != nil {
		return inProject, nil, err
	}
	if err := os.CopyFS(inProject.dir, os.DirFS(source)); err != nil {
		return inProject, nil, err
	}
	plugin := filepath.Join(c.source, "cmd", "zoobreak", "packages", "python")
	pytest = slices.Concat(offline, []string{".venv/bin/pytest"})
	for _, step := range [][]string{
		{"python3", "-m", "venv", ".venv"},
		{".venv/bin/pip", "install", "pytest==8.4.2", "kazoo==2.10.0"},
		{".venv/bin/pip", "install", "--config-settings", "binary=" + c.binary(zoobreak), plugin},
		slices.Concat(pytest, []string{"--zoobreak-no-faults", "--zoobreak-seeds=1"}),
	} {
		if _, err := inProject.run(step...); err != nil {
			return inProject, nil, err
		}
	}
	return inProject, pytest, nil
}
