package main

import (
	"os"
	"os/exec"
	"testing"

	"go.uber.org/goleak"

	"github.com/scrip-engine/scrip/bench"
)

// The tests start this program as a peer.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == peerCommand {
		main()
		return
	}
	goleak.VerifyTestMain(m)
}

func installedRedis(t *testing.T) bool {
	if _, err := exec.LookPath("redis-server"); err != nil {
		t.Log("this did not run: " + redisHint)
		return false
	}
	return true
}

// Without this an audit could agree with any number.
func TestBalance(t *testing.T) {
	f := func(acks bench.Told, used int64, ok bool) {
		t.Helper()
		if err := checkStored(&acks, used); (err == nil) != ok {
			t.Errorf("%+v, %d used: %v", acks, used, err)
		}
	}
	f(bench.Told{Acknowledged: 5}, 5, true)
	f(bench.Told{Acknowledged: 5}, 4, false)
	f(bench.Told{Acknowledged: 5}, 6, false)
	f(bench.Told{Acknowledged: 5, Unknown: 1}, 6, true)
	f(bench.Told{Acknowledged: 5, Unknown: 1}, 7, false)
	f(bench.Told{Acknowledged: 5, Double: 1}, 5, false)
}
