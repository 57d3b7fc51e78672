//go:build linux && !race

package uring

func beforeSend([]Op) {}
func afterRecv([]Op)  {}
