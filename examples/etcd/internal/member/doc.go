// Package member runs an unmodified etcd server as a guest.
package member
