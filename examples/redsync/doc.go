// Package redsync tests the Redlock algorithm of go-redsync/redsync, with go-redis, against three guest Redis servers.
// The tests are built in tier B only.
package redsync
