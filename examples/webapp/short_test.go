package main

import "github.com/zoobreak/zoobreak/internal/testkit/slowtest"

// Each test here is about the faults that it asks for.
func init() { slowtest.ShortHunts() }
